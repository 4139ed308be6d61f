/** What the terminal, a saved page and the editor show of a Lab 3 that misses a wake-up. */
import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { findLab } from '../../../../labs/run-scenario.ts';
import { editSources } from '../../../../tools/edit-source.ts';
import { Course } from '../../../support/cli/bad-input/course.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { openProfile, waitForText, writeEditorSite } from './editor-site.ts';
import { openPage, useBrowser } from './open-page.ts';

const browser = await useBrowser();
const course = new Course().useOneHost().skipTypeCheck();
const site = createSharedFolder('stall-');
const lab = findLab('lab3');
if (typeof browser !== 'string') await writeEditorSite(site, [lab]);

const FILE = 'labs/lab3-raft/raft-server.ts';
const files = editSources(
  readSampleProgram(lab),
  '  protected applyCommitted(): void {\n',
  `  private wake: (() => void) | undefined;

  protected applyCommitted(): void {
    if (this.wake) return this.wake();
    this.env.spawn('applier', async () => {
      while (true) {
        this.applyNow();
        console.log('applied');
        await new Promise<void>((resolve) => (this.wake ??= resolve));
      }
    });
  }

  private applyNow(): void {
`,
);
const line = files[FILE].split('\n').findIndex((text) => text.includes('wake ??=')) + 1;

let report: string;

beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) course.write(name, text);
  report = (await course.run(['grade', '3b-agreement'])).out;
  vi.stubEnv('CI', 'true'); // Otherwise, the page would open in the desktop's browser.
  const replay = ['replay', '.grades/failures/3b-agreement.json', '--open'];
  await course.run(replay).finally(vi.unstubAllEnvs);
});

const open = (width = 1366) =>
  openPage(browser, course.path('.grades/runs/3b-agreement.html'), {
    ready: '[data-ready]',
    viewport: { width, height: 768 },
  });

async function search(page, text: string): Promise<void> {
  await page.fill('input[type=search]', text);
  await page.press('input[type=search]', 'Enter');
}

test('the report names the await that never returned', () => {
  expect(report).toMatch(new RegExp(`Pending for \\d+ ms on n\\d: await .*server\\.ts:${line}\\n`));
});

async function runInEditor(program: Record<string, string>) {
  const profile = await openProfile(browser);
  await profile.addScript(`for (const [file, text] of ${JSON.stringify(Object.entries(program))})
    localStorage['partial-failure:file:' + file] ??= text;`);
  const editor = await profile.openTab(path.join(site, 'lab3-editor.html'));
  await editor.waitForSelector('.cm-content');
  await editor.locator('#scenario').evaluate((menu) => (menu.value = '3b-agreement'));
  await editor.click('#show-run');
  return editor;
}

test("the editor's report names it too, and links to it", async () => {
  const editor = await runInEditor(files);
  await waitForText(editor, '#report', 'Pending for');
  const row = editor.locator('#report .lines > div', { hasText: 'Pending for' }).first();
  expect(await row.textContent()).toMatch(/Pending for \d+ ms on n\d: await new Promise.*resolve/);
  expect(await row.locator('a, button').textContent()).toContain(`raft-server.ts:${line}`);
  expect(editor.errors).toEqual([]);
});

test("the editor calls a function that wasn't imported an undefined name", async () => {
  const helpers = 'labs/lab3-raft/votes.ts';
  const editor = await runInEditor({
    ...editSources(files, "console.log('applied');", 'forgotten();'),
    [helpers]: `${files[helpers]}export function forgotten(): void {}\n`,
  });
  await waitForText(editor, '#report', 'no-throw');
  expect(await editor.textContent('#report')).toContain('The name forgotten is not defined');
});

test('the page starts at the code that the report quotes, with every function open', async () => {
  const page = await open();
  const [, at] = /Code that [a-z ]+ at ([\d.]+) ms/.exec(report);
  expect(await page.textContent('.code h3')).toContain(`At ${Number(at).toFixed(3)} ms`);
  expect(await page.locator('.code > .function').count()).toBeGreaterThan(3);
  expect(await page.locator('.code > .function:not([open])').count()).toBe(0);

  await page.keyboard.press('End');
  expect(await page.locator('.earlier').count()).toBeGreaterThan(0);
  expect(await page.locator('.earlier[open]').count()).toBe(0);
});

test("beside a print, the memory's heading says that the values are from later", async () => {
  const page = await open();
  await page.click('.memory-tab');
  await search(page, '“applied”');
  expect(await page.textContent('.memory h3')).toMatch(/applied.*from the end of the handler/);
});

test('a change that the filter hides is shown when it is selected', async () => {
  const page = await open();
  await search(page, 'this.votedFor');
  await page.click('[popovertarget]');
  await page.uncheck('.menu label:has-text("n1") input');
  await page.fill('.menu label:has-text("from") input', '1000');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Escape');

  const change = page.locator('.history li button', { hasText: /n1.*null → "n/ }).first();
  await change.click();
  expect(await change.getAttribute('aria-current')).toBe('true');

  await page.click('.code-tab');
  const written = await page.locator('.source.acted').first().boundingBox();
  expect(written.y + written.height, 'the line that wrote it is in view').toBeLessThan(768);

  await page.click('.memory-tab');
  await page.click('[aria-label="Stop following"]');
  expect(await page.inputValue('input[type=search]')).toBe('');
});

test('on a phone, every control of the toolbar is on the screen', async () => {
  const page = await open(390);
  const edges = await page
    .locator('.toolbar > :is(button, input), .toolbar [popovertarget]')
    .evaluateAll((all) => all.map((control) => control.getBoundingClientRect().right));
  expect(edges.length).toBeGreaterThan(5);
  expect(Math.max(...edges)).toBeLessThanOrEqual(390);
});
