/**
 * The pictures at the top of the README: a page with a run, in light and in dark.
 *
 *     npx tsx grader/tools/browser/take-pictures.ts .grades/runs/3c-figure-8.html
 *
 * It needs Chromium and pngquant. `npm run grade 3c-figure-8 -- --open` writes that page. A page
 * shows no code of a mutant, so first copy the solution into `labs/lab3-raft/`, and let its
 * `mayCommit` return `true`.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../../engine/paths.ts';
import { launchChromium } from './chromium.ts';

const [file] = process.argv.slice(2);
if (file === undefined) throw new Error('Which page? `npm run grade ID -- --open` writes one.');
const browser = await launchChromium();
if (typeof browser === 'string') throw new Error(`No picture was taken: ${browser}.`);
for (const colorScheme of ['light', 'dark'] as const) {
  const page = await browser.newPage({ colorScheme, viewport: { width: 1280, height: 780 } });
  await page.goto(pathToFileURL(path.resolve(file)).href);
  await page.waitForSelector('[data-ready]');
  // A full-color picture would exceed the site's limit on page size.
  const picture = execFileSync('pngquant', ['32', '-'], { input: await page.screenshot() });
  fs.writeFileSync(path.join(ROOT, `docs/pictures/run-${colorScheme}.png`), picture);
}
await browser.close();
