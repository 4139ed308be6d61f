/** Measures a first grading run in the browser: its download size, and its CPU time versus Node. */
import fs from 'node:fs';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { UsageError } from '../../util/usage-error.ts';
import type { GradeReport } from '../../practice/saved/grade-reports.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { buildSite, type SiteFiles } from '../../site/build-site.ts';
import { createEditorFiles, installEditorPackages } from '../../site/editor/build/editor-files.ts';
import { findChromium } from '../browser/chromium.ts';
import { openGradingPage } from '../browser/grading-page.ts';
import { readSolution } from '../browser/read-solution.ts';
import { CourseCopy } from './grades/course-copy.ts';

export type FetchedSize = { readonly lab: string; readonly gzip: number; readonly brotli: number };

export type BrowserTime = {
  /** The argument to `npm run grade`, such as `lab3b`. */
  readonly target: string;
  readonly seconds: number;
  readonly nodeSeconds: number;
  /** Whether all verdicts and digests match those on Node. */
  readonly isSame: boolean;
};

/** The compressed size in bytes of a lab's editor page, its assets and its grader bundle. */
function measureSize(site: SiteFiles, { id }: Lab): FetchedSize {
  const page = `${id}-editor.html`;
  const named = [...String(site.get(page)).matchAll(/<(?:script|link)\b[^>]*"(assets\/[^"?]+)/g)];
  const files = [page, ...named.map(([, file = '']) => file), `assets/grader-${id}.js`];
  const sum = (compress: (bytes: string | Buffer) => Buffer): number =>
    files.reduce((total, file) => {
      const content = site.get(file);
      if (content === undefined) throw new Error(`the site has no ${file}`);
      return total + compress(content).length;
    }, 0);
  return { lab: id, gzip: sum(gzipSync), brotli: sum(brotliCompressSync) };
}

/** Linux reports CPU time in hundredths of a second. */
const TICKS_PER_SECOND = 100;

/** Returns the total CPU time of a process group, including children that have exited. */
function readGroupSeconds(leader: number): number {
  let ticks = 0;
  for (const pid of fs.readdirSync('/proc').filter(Number)) {
    try {
      const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
      const fields = stat
        .slice(stat.lastIndexOf(') ') + 2)
        .split(' ')
        .map(Number);
      if (fields[2] === leader) ticks += fields.slice(11, 15).reduce((a, b) => a + b);
    } catch {
      // The process exited after we listed it.
    }
  }
  return ticks / TICKS_PER_SECOND;
}

const listRuns = (rows: readonly { verdict: string; digests?: string | undefined }[]): string =>
  rows.map(({ verdict, digests }) => `${verdict} ${digests}`).join('\n');

/** Times all of Lab 1, but only the second part of the other labs, to keep the benchmark short. */
async function* measureTimes(chromium: string, site: SiteFiles): AsyncGenerator<BrowserTime> {
  const scripts = [...site].filter(([file]) => file.startsWith('assets/grader-'));
  const page = await openGradingPage(
    chromium,
    new Map(scripts.map(([file, text]) => [file, String(text)])),
  );
  const course = new CourseCopy();
  try {
    for (const lab of LABS) {
      const part = lab === LABS[0] ? undefined : lab.parts[1]?.id;
      const target = lab.id + (part?.toLowerCase() ?? '');
      // Warm the bundle cache on Node, since the browser's grader is prebuilt too.
      await course.grade([lab.parts[0]?.scenarios[0] ?? '', '--solution', '--seeds', '1']);
      const onNode = await course.grade([target, '--solution', '--json']);
      const before = readGroupSeconds(page.pid);
      const { grade } = await page.grade(lab.id, { files: readSolution(lab), part, jobs: 1 });
      const seconds = readGroupSeconds(page.pid) - before;
      const { scenarios } = JSON.parse(onNode.output) as GradeReport;
      const isSame = listRuns(grade.rows) === listRuns(scenarios);
      yield { target, seconds, nodeSeconds: onNode.seconds, isSame };
    }
  } finally {
    course.remove();
    await page.close();
  }
}

/** If timing isn't possible on this machine, `times` is a string that explains why. */
export async function benchBrowser(): Promise<{
  readonly sizes: readonly FetchedSize[];
  readonly times: AsyncGenerator<BrowserTime> | string;
}> {
  const packages = await installEditorPackages();
  if (typeof packages !== 'string') throw new UsageError(packages.message);
  const site = new Map([
    ...(await buildSite({ isServed: false, hasEditors: true })),
    ...(await createEditorFiles(LABS, packages)),
  ]);
  const sizes = LABS.map((lab) => measureSize(site, lab));
  const chromium = findChromium();
  if (!chromium) return { sizes, times: 'there is no Chromium on this machine' };
  if (process.platform !== 'linux')
    return { sizes, times: 'it takes Linux to time all processes of a browser' };
  return { sizes, times: measureTimes(chromium, site) };
}
