/** Builds the site's shared stylesheet, scripts and icon. */
import fs from 'node:fs';
import path from 'node:path';
import { build, transform } from 'esbuild';
import { ROOT } from '../course/paths.ts';
import type { SearchSection } from './search-section.ts';

const readFile = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8');

/** Order matters: the small-screen and print styles come last so that they override the rest. */
const STYLES = ['frame', 'text', 'pseudocode', 'answers', 'front-page', 'search', 'screens'];

/** Concatenates the stylesheets, starting with those that the run diagram shares with the site. */
const readStyle = (): string =>
  [
    readFile('grader/viewer/page/colors.css'),
    `.sample-failure { ${readFile('grader/viewer/page/run-diagram.css')} }`,
    ...STYLES.map((name) => readFile(`grader/site/page/${name}.css`)),
  ].join('\n');

const SCRIPTS = ['site', 'search', 'reload'] as const;

async function bundleScripts(): Promise<Record<(typeof SCRIPTS)[number], string>> {
  const { outputFiles } = await build({
    entryPoints: SCRIPTS.map((name) => `grader/site/page/${name}.ts`),
    absWorkingDir: ROOT,
    outdir: 'assets',
    bundle: true,
    minify: true,
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    write: false,
    logLevel: 'silent',
  });
  const textOf = (name: string): string =>
    outputFiles.find((file) => path.basename(file.path) === `${name}.js`)?.text ?? '';
  return { site: textOf('site'), search: textOf('search'), reload: textOf('reload') };
}

/**
 * Builds the shared files in `assets/`, keyed by path.
 * @param sections the content for the search index
 */
export async function createAssets(
  sections: readonly SearchSection[],
): Promise<ReadonlyMap<string, string>> {
  const { site, search, reload } = await bundleScripts();
  const style = await transform(readStyle(), { loader: 'css', minify: true, target: 'chrome123' });
  return new Map([
    ['assets/site.css', style.code],
    ['assets/icon.svg', readFile('grader/site/page/icon.svg')],
    ['assets/site.js', site],
    // Inline the data, because a page opened from `file:` can load scripts but can't fetch JSON.
    ['assets/search.js', `const COURSE_SECTIONS=${JSON.stringify(sections)};\n${search}`],
    ['assets/reload.js', reload],
  ]);
}
