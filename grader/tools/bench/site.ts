import { gzipSync } from 'node:zlib';
import MarkdownIt from 'markdown-it';
import { ROOT } from '../../course/paths.ts';
import { buildSite } from '../../site/build-site.ts';
import { createFigureFiles } from '../../site/figure-files.ts';
import { parseRunName } from '../../site/figures/run/recorded-run.ts';
import { recordingFile } from '../../site/figures/run/recordings.ts';
import { GAME_PAGE } from '../../site/game/level.ts';
import { readTree } from '../check/tree.ts';
import { measureTime } from './measure-time.ts';

export type SiteBench = { readonly files: number; readonly ms: number; readonly plainMs: number };

/** Times the site build of `npm run notes`, and a baseline that only renders the Markdown. */
export async function benchSite(): Promise<SiteBench> {
  const tree = readTree(ROOT);
  const texts = tree.files.filter((file) => file.endsWith('.md')).map(tree.read);
  const plainMs = await measureTime(() => texts.map((text) => new MarkdownIt().render(text)));
  let files = 0;
  const ms = await measureTime(async () => (files = (await buildSite({ isServed: true })).size));
  return { files, ms, plainMs };
}

/** The baseline for the game's size: the smallest of the Raft election, log and safety notes. */
const RAFT_NOTE = '13-raft-safety.html';

/** Gzipped download sizes, including the recorded runs that a page's figures show by default. */
export type PageSizes = {
  readonly game: number;
  readonly note: number;
  /** The largest page other than the game. */
  readonly largest: { readonly page: string; readonly bytes: number };
};

export async function measurePageSizes(): Promise<PageSizes> {
  const site = new Map([
    ...(await buildSite({ isServed: false })),
    ...(await createFigureFiles({ own: false })),
  ]);
  const weigh = (page: string): number => {
    const text = String(site.get(page));
    const named = [...text.matchAll(/(?:href|src)="(assets\/[^"]+)/g)].map(([, file = '']) => file);
    const runs = [...text.matchAll(/data-figure="([^"]+)/g)].flatMap(([, figure = '']) => {
      const json = figure.replace(/&#34;|&quot;/g, '"');
      const { lab, story = '' } = parseRunName((JSON.parse(json) as { run: string }).run);
      return [`assets/figures-${lab}.js`, `assets/${recordingFile(lab, story)}`];
    });
    const files = [...new Set([page, ...named, ...runs])].flatMap((file) => site.get(file) ?? []);
    return files.reduce((sum, content) => sum + gzipSync(content).length, 0);
  };
  const largest = [...site.keys()]
    .filter((page) => page.endsWith('.html') && page !== GAME_PAGE)
    .map((page) => ({ page, bytes: weigh(page) }))
    .reduce((a, b) => (b.bytes > a.bytes ? b : a));
  return { game: weigh(GAME_PAGE), note: weigh(RAFT_NOTE), largest };
}
