/** Tests what makes the editor comfortable for a lab as long as Raft, on a laptop's screen. */
import path from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { findLab } from '../../../../labs/run-scenario.ts';
import { editSource } from '../../../../tools/edit-source.ts';
import { BROWSER_TIMEOUT } from '../../../../tools/vitest/test-timeout.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { openProfile, replaceCode, waitForText, writeEditorSite, type Tab } from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const browser = await useBrowser();
const lab = findLab('lab3');
const folder = createSharedFolder('long-lab-');
if (typeof browser !== 'string') await writeEditorSite(folder, [lab]);

async function openEditor(file: string): Promise<Tab> {
  const profile = await openProfile(browser, { viewport: { width: 1366, height: 768 } });
  const tab = await profile.openTab(path.join(folder, 'lab3-editor.html'));
  await openFile(tab, file);
  return tab;
}

async function openFile(tab: Tab, file: string): Promise<void> {
  await tab.click(`#tabs >> text="${file}"`);
  await tab.focus('.cm-content');
}

const readFile = (tab: Tab, file: string): Promise<string> =>
  tab.evaluate(`localStorage['partial-failure:file:labs/lab3-raft/${file}']`);

async function select(tab: Tab, text: string): Promise<void> {
  await tab.keyboard.press('ControlOrMeta+f');
  await tab.keyboard.type(`${text}\n`);
  await tab.keyboard.press('Escape');
}

/** Waits until an element is entirely inside the pane that scrolls it. */
async function waitUntilInside(tab: Tab, element: string, pane: string): Promise<void> {
  const isInside = async (): Promise<boolean> => {
    const inner = await tab.locator(element).boundingBox();
    const outer = await tab.locator(pane).boundingBox();
    return !!inner && inner.y >= outer.y && inner.y + inner.height <= outer.y + outer.height;
  };
  await expect.poll(isInside, { timeout: BROWSER_TIMEOUT }).toBe(true);
}

test('a new method is indented as it is typed, and can be folded', async () => {
  const tab = await openEditor('raft.ts');
  await select(tab, 'TODO A2: start an election');
  await tab.keyboard.press('End');
  // The parser works in the background, and has reached the class's end once the class can fold.
  await tab.waitForSelector('[title="Fold line"]');
  await tab.keyboard.type('\nelect(): void {\nfor (const peer of []) {\nthis.ask(peer);');
  expect(await readFile(tab, 'raft.ts')).toContain(
    '\n  elect(): void {\n    for (const peer of []) {\n      this.ask(peer);\n    }\n  }\n',
  );
  await tab.keyboard.press('ArrowUp');
  await tab.keyboard.press(
    process.platform === 'darwin' ? 'Meta+Alt+[' : 'Control+Shift+BracketLeft',
  );
  await tab.waitForSelector('.cm-foldPlaceholder');
  expect(await tab.innerText('.cm-content')).not.toContain('this.ask');
});

test('Ctrl+D selects the next occurrence', async () => {
  const tab = await openEditor('votes.ts');
  await replaceCode(tab, 'one(one, one);');
  await select(tab, 'one');
  await tab.keyboard.press('ControlOrMeta+d');
  await tab.keyboard.type('two');
  expect(await readFile(tab, 'votes.ts')).toBe('two(two, one);');
});

test('Format is one edit, and leaves a file with a syntax error alone', async () => {
  const tab = await openEditor('votes.ts');
  const messy = 'function f(a:number){\nif(a>1){\nreturn a;\n}\n}';
  await replaceCode(tab, messy);
  await tab.keyboard.press('Shift+Alt+F');
  await waitForText(tab, '.cm-content', 'if (a > 1)');
  expect(await readFile(tab, 'votes.ts')).toBe(
    'function f(a: number) {\n  if (a > 1) {\n    return a;\n  }\n}',
  );
  await tab.keyboard.press('ControlOrMeta+z');
  expect(await readFile(tab, 'votes.ts')).toBe(messy);

  const broken = editSource(messy, 'a>1', "a>'1");
  await replaceCode(tab, broken);
  await tab.click('#format');
  await waitForText(tab, '.notice', 'To format votes.ts, first fix the syntax error on line 2.');
  expect(await readFile(tab, 'votes.ts')).toBe(broken);
  await tab.selectOption('#given', 'labs/lab3-raft/types.ts');
  expect(await tab.isVisible('#format')).toBe(false);
  expect(tab.errors).toEqual([]);
});

test("the count of type errors is the whole lab's, and leads to the first", async () => {
  const tab = await openEditor('log.ts');
  await tab.keyboard.press('ControlOrMeta+End');
  await tab.keyboard.insertText(`
export function check(peer: string, voters: readonly string[], terms: Map<string, number>) {
  if (peer in voters || peer in terms || peer in { n1: 1 }) return;
  for (const voter in voters) console.log(voter);
  for (const voter of voters) console.log(voter);
}`);
  await openFile(tab, 'raft.ts');
  await waitForText(tab, '#types', '3 type errors');
  await tab.press('#types button', 'Enter');
  expect(await tab.innerText('#file')).toContain('log.ts');
  await tab.keyboard.type('here');
  expect(await readFile(tab, 'log.ts')).toContain('if (herepeer in voters');
  await tab.keyboard.press('ControlOrMeta+z');
  await tab.hover('.cm-lintRange-error >> text=voters');
  await waitForText(tab, '.cm-tooltip-lint', 'indexes of an array, not at its elements');
  await openFile(tab, 'log.ts');
  await tab.keyboard.press('ControlOrMeta+z');
  await waitForText(tab, '#types', 'No type errors');
});

test('pane sizes and the open tab survive a reload, and bad sizes are ignored', async () => {
  const tab = await openEditor('raft.ts');
  const readSizes = () =>
    Promise.all(['#side', '#above'].map((id) => tab.getAttribute(id, 'aria-valuenow')));
  await tab.press('#side', 'ArrowLeft');
  await tab.press('#above', 'ArrowUp');
  await tab.click('#show-rules');
  await tab.reload();
  expect(await readSizes()).toEqual(['28', '67']);
  expect(await tab.isVisible('#rules')).toBe(true);
  await tab.dblclick('#side');
  await tab.reload();
  expect(await readSizes()).toEqual(['33', '67']);

  for (const bad of ['', 'wide', '-5', '1e9']) {
    await tab.evaluate(`localStorage['partial-failure:view:layout above'] = '${bad}'`);
    await tab.reload();
    expect(await readSizes(), bad).toEqual(['33', '72']);
  }
  expect(tab.errors).toEqual([]);
});

test('a failure shows its open test and its line, and keeps the panels as they were', async () => {
  const tab = await openEditor('raft.ts');
  const files = readSampleProgram(lab);
  const file = 'labs/lab3-raft/replication.ts';
  files[file] = editSource(files[file], /(mayCommit\b[^;]*?(?:=>|\{\n))/, '$1 true ||');
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([k, v]) => [k, strToU8(v)])));
  await tab.setInputFiles('#picker', { name: 'a.zip', mimeType: '', buffer: Buffer.from(zip) });
  await tab.click('.notice:has-text("Opened a.zip") >> text=OK');
  const viewer = tab.frameLocator('iframe');
  const grade = async (): Promise<void> => {
    await tab.evaluate('location.hash = "step-B3"');
    await tab.click('text=Grade step B3');
    await tab.waitForSelector('#stop', { state: 'hidden' });
    await viewer.locator('.more').waitFor();
  };

  await grade();
  expect(await tab.innerText('#report')).toMatch(
    /Ask yourself.*\s+Read:.*\s+\d+ open tests? fails?\s+✗.*\s+mayCommit\(/,
  );
  await waitUntilInside(tab, '.failed-tests', '#report');
  const highlighted = '.run-acted:has-text(".apply(")';
  await waitUntilInside(tab, highlighted, '.cm-scroller');

  await viewer.locator('.more > summary').press('Enter');
  await tab.click('text=Scenarios and details');
  await tab.reload();
  await grade();
  expect(await viewer.locator('.memory').isVisible()).toBe(true);
  await waitForText(tab, '.rest[open]', '3b-old-entry-waits');

  // The highlighted line stays in view when its pane shrinks, and a fold doesn't hide it.
  await tab.focus('.cm-content');
  await tab.keyboard.press('Control+Alt+[');
  await tab.waitForSelector('.run-acted', { state: 'detached' });
  await tab.click('text=Show the run');
  for (let presses = 0; presses < 3; presses++) await tab.press('#above', 'ArrowUp');
  await waitUntilInside(tab, highlighted, '.cm-scroller');
  expect(tab.errors).toEqual([]);
});
