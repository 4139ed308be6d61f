/**
 * Regenerates every picture in `docs/pictures/`. Needs Chromium, pngquant, tmux and aha.
 *
 *     npx tsx grader/tools/browser/take-pictures.ts
 */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildPrograms, readAnswers } from '../../programs/answers/answers.ts';
import { ROOT } from '../../course/paths.ts';
import { findLab } from '../../labs/run-scenario.ts';
import { nameByHandPage, serveByHand } from '../../site/editor/build/by-hand-site.ts';
import { captureSession } from './capture-session.ts';
import { launchChromium, type Browser } from './chromium.ts';
import { readSolution } from './read-solution.ts';
import { editSources } from '../edit-source.ts';

function runCommand(args: readonly string[], expectedStatus: number): void {
  const { status } = spawnSync(process.execPath, ['grader/start.mjs', ...args], {
    cwd: ROOT,
    // With CI set, `--open` writes its page without opening a window.
    env: { ...process.env, CI: '1' },
    stdio: 'inherit',
  });
  if (status !== expectedStatus)
    throw new Error(`"${args.join(' ')}" exited with ${status}; expected ${expectedStatus}.`);
}

/**
 * Grades a Raft that commits too early. The bug is planted in a copy of the solution, because
 * reports don't show the code of the built-in mutants.
 */
function writeFailingRun(folder: string): string {
  const solution = readSolution(findLab('lab3'));
  const buggy = editSources(solution, 'termAt(log, index) === currentTerm;', 'true;');
  for (const [name, text] of Object.entries(buggy)) {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
  }
  runCommand(['grade', '3c-figure-8', '--entry', folder, '--open'], 1);
  return path.join(ROOT, '.grades/runs/3c-figure-8.html');
}

/** Reduces the colors, because a full-color picture would exceed the site's limit on page size. */
function savePicture(name: string, screenshot: Buffer): void {
  const picture = execFileSync('pngquant', ['--nofs', '24', '-'], { input: screenshot });
  fs.writeFileSync(path.join(ROOT, `docs/pictures/${name}.png`), picture);
  console.log(`Wrote docs/pictures/${name}.png (${Math.round(picture.length / 1000)} KB).`);
}

async function takeRunPictures(browser: Browser, folder: string): Promise<void> {
  const file = writeFailingRun(folder);
  for (const colorScheme of ['light', 'dark'] as const) {
    const page = await browser.newPage({ colorScheme, viewport: { width: 1280, height: 780 } });
    await page.goto(pathToFileURL(file).href);
    await page.waitForSelector('[data-ready]');
    await page.click('.memory-tab');
    await page.click('.changes button:has-text("commitIndex")');
    savePicture(`run-${colorScheme}`, await page.screenshot());
  }
}

/** Plays question 3.2 on the worked answer, until n2 has restarted without its vote. */
async function takeBoardPicture(browser: Browser): Promise<void> {
  const lab = findLab('lab3');
  const step = 'C1';
  const program = buildPrograms(lab)[readAnswers(lab).findIndex(({ id }) => id === step) + 1] ?? [];
  const answer = Object.fromEntries(
    [...program].map(([name, text]) => [`labs/${lab.folder}/${name}`, text]),
  );
  const files = editSources(answer, "env.disk.load('votedFor') ?? null", 'null');
  const work = { steps: [{ id: step, title: '' }], files, skeletons: {}, passed: [step] };

  const server = await serveByHand([lab], 0);
  try {
    const page = await browser.newPage({
      viewport: { width: 1280, height: 530 },
      reducedMotion: 'reduce',
    });
    const body = `document.currentScript.exported = ${JSON.stringify(work)};`;
    await page.route('**/work-lab3.js*', (route) =>
      route.fulfill({ body, contentType: 'text/javascript' }),
    );
    await page.goto(server.url + nameByHandPage(lab));
    for (const move of ['cut n1 n3', 'timeout n1', 'next', 'crash n2', 'restart n2']) {
      await page.click(move === 'next' ? '.next' : `[data-key="${move}"]`);
      await page.waitForSelector('.game[aria-busy=false]');
    }
    savePicture('break-it', await page.screenshot({ animations: 'disabled' }));
  } finally {
    await server.close();
  }
}

async function takeSessionPicture(browser: Browser): Promise<void> {
  const style = `width: 100ch; padding: 16px; font: 15px/1.3 'DejaVu Sans Mono', monospace;
    color: #e6e6e6; background: #16181d`;
  const page = await browser.newPage();
  await page.setContent(`<pre style="${style}">${await captureSession()}</pre>`);
  savePicture('session', await page.locator('pre').screenshot());
}

async function takeSitePictures(browser: Browser, folder: string): Promise<void> {
  runCommand(['notes', '--out', folder], 0);
  const site = pathToFileURL(folder).href;
  // This is the usual size of a link preview.
  const viewport = { width: 1200, height: 630 };
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
  await page.goto(`${site}/index.html`);
  await page.waitForSelector('.board button:enabled');
  savePicture('preview', await page.screenshot());
}

const browser = await launchChromium();
if (typeof browser === 'string') throw new Error(`No picture was taken: ${browser}.`);
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'pictures-'));
try {
  await takeSessionPicture(browser);
  await takeBoardPicture(browser);
  await takeRunPictures(browser, path.join(folder, 'raft'));
  await takeSitePictures(browser, path.join(folder, 'site'));
} finally {
  await browser.close();
  fs.rmSync(folder, { recursive: true });
}
