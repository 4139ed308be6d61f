/** However the editor's files are replaced, a green step was earned by the code in the editor. */
import path from 'node:path';
import { createDice } from '#harness';
import { expect, test } from 'vitest';
import { findLab } from '../../../../labs/run-scenario.ts';
import { buildProgramAfter } from '../../../../programs/answers/answers.ts';
import { CLIENT } from '../../../support/class/try-class.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { writeZip } from '../../class/write-zip.ts';
import {
  CLIENT_THAT_BREAKS_A1,
  CORRECT_CLIENT,
  openProfile,
  replaceCode,
  waitForText,
  writeClient,
  writeEditorSite,
  type Tab,
} from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const browser = await useBrowser();
const lab = findLab('lab1');
const folder = createSharedFolder('replaced-code-');
const EDITOR = path.join(folder, 'lab1-editor.html');
if (typeof browser !== 'string') await writeEditorSite(folder, [lab]);

/** Passes A1, and fails A2 by giving up far too late. */
const FAILS_A2 = writeClient(
  'message.id',
  `\n      void env.sleep(99_000).then(() => resolve({ status: 'unknown' }));`,
);

/** A second look keeps the Stop button, but has a progress bar without a value. */
const settle = (tab: Tab) =>
  tab.waitForFunction(`document.querySelector('#stop').hidden ||
    !document.querySelector('#progress').hasAttribute('value')`);

async function grade(tab: Tab, step: string): Promise<void> {
  await tab.evaluate(`location.hash = 'step-${step}'`);
  await waitForText(tab, '#grade-step', step);
  await tab.click('#grade-step');
  await settle(tab);
}

async function pressAnswer(tab: Tab, step: string): Promise<void> {
  await tab.evaluate(`location.hash = 'step-${step}'`);
  await waitForText(tab, '#grade-step', step);
  await tab.click('#current-step');
  if (!(await tab.isVisible('.continue button')))
    await tab.click(`text=Show the answer to step ${step}`);
  await tab.click('.continue button');
}

async function continueFrom(tab: Tab, step: string): Promise<void> {
  await pressAnswer(tab, step);
  await waitForText(tab, '#report', `Step ${step} passes`);
  await settle(tab);
}

async function restore(tab: Tab, ...texts: (string | RegExp)[]): Promise<void> {
  await tab.click('#versions');
  const all = tab.locator('dialog[open] details');
  const item = texts.reduce((items, hasText) => items.filter({ hasText }), all).first();
  await item.evaluate((details) => (details.open = true));
  await item.locator('button:has-text("Restore")').click();
  await settle(tab);
}

const listSteps = (tab: Tab, look: string): Promise<string[]> =>
  tab.$$eval(`#steps input.${look}`, (inputs) => inputs.map(({ value }) => value));

const readStanding = async (tab: Tab) => ({
  green: (await listSteps(tab, 'complete')).join(' '),
  red: (await listSteps(tab, 'broken')).join(' '),
  points: Number.parseInt(await tab.innerText('#points')),
});

const readFiles = (tab: Tab): Promise<Record<string, string>> =>
  tab.evaluate(`Object.fromEntries(Object.entries(localStorage).filter(([key]) =>
    key.startsWith('partial-failure:file:')))`);

const readClient = async (tab: Tab) => (await readFiles(tab))[`partial-failure:file:${CLIENT}`];

async function passA1(): Promise<Tab> {
  const tab = await (await openProfile(browser)).openTab(EDITOR);
  await replaceCode(tab, CORRECT_CLIENT);
  await grade(tab, 'A1');
  return tab;
}

async function openZip(tab: Tab, files: Record<string, string>): Promise<void> {
  const entries = Object.entries(files).map(([name, text]) => ({ name, text }));
  const name = `work-${Object.values(files).join('').length}.zip`;
  await tab.setInputFiles('#picker', {
    name,
    mimeType: '',
    buffer: Buffer.from(writeZip(entries)),
  });
  await waitForText(tab, '.notice', name);
  await settle(tab);
}

async function pressInCode(tab: Tab, ...keys: string[]): Promise<void> {
  for (const key of keys) await tab.press('.cm-content', key);
  await settle(tab);
}

/** Each route starts with the code of answer A3, which has passed A1 to A3. */
const ROUTES: Record<string, (tab: Tab) => Promise<unknown>> = {
  'an earlier answer': (tab) => continueFrom(tab, 'A1'),
  'a later answer': (tab) => continueFrom(tab, 'B2'),
  Undo: (tab) => tab.click('.notice >> text="Undo"'),
  'Ctrl+Z': (tab) => pressInCode(tab, 'ControlOrMeta+z'),
  'Ctrl+Z and redo': (tab) => pressInCode(tab, 'ControlOrMeta+z', 'ControlOrMeta+Shift+Z'),
  'a passing version': (tab) => restore(tab, /Passed A1 /),
  "an answer's backup": (tab) => restore(tab, 'Your code before answer'),
  'an earlier file': (tab) => restore(tab, 'client.ts', 'before it was replaced', 'Math.abs'),
  'a reset': (tab) => tab.click('#reset'),
  'a zip': (tab) => openZip(tab, { [CLIENT]: CLIENT_THAT_BREAKS_A1 }),
  async 'a deletion'(tab) {
    const moved = 'labs/lab1-rpc/moved.ts';
    const text = buildProgramAfter(lab, 'A3').get('client.ts') ?? '';
    await openZip(tab, { [CLIENT]: "export * from './moved.ts';", [moved]: text });
    await tab.click('#tabs >> text=moved.ts');
    await tab.click('#delete');
  },
  async 'the code that passed'(tab) {
    await replaceCode(tab, CLIENT_THAT_BREAKS_A1);
    await grade(tab, 'A2');
    await tab.click('text=Restore the code that passed A1');
  },
};

/** Grades the files in a browser that has no history, and returns its stored history. */
async function gradeAfresh(files: Record<string, string>) {
  const profile = await openProfile(browser);
  await profile.addScript(`Object.assign(localStorage, ${JSON.stringify(files)})`);
  const tab = await profile.openTab(EDITOR);
  await tab.click('#grade-lab');
  await settle(tab);
  const history = await readHistory(tab);
  const green = await listSteps(tab, 'complete');
  await tab.close();
  return { green, history };
}

const readHistory = (tab: Tab) =>
  tab.evaluate(`JSON.parse(localStorage['partial-failure:history:lab1'] ?? '{"verdicts":{}}')`);

test('after every route, the steps and points are those of a fresh grade', async () => {
  const tab = await passA1();
  for (const [i, name] of createDice('routes').shuffled(Object.keys(ROUTES)).entries()) {
    await tab.click('#tabs >> text=client.ts');
    await replaceCode(tab, `${FAILS_A2}Math.abs(${i});\n`);
    await continueFrom(tab, 'A3');
    await ROUTES[name](tab);
    await settle(tab);

    const { green, points } = await readStanding(tab);
    const fresh = await gradeAfresh(await readFiles(tab));
    // Only the steps that the student has reached are graded again, unless the route is an upload.
    const last = { 'an earlier answer': 'A1', 'a later answer': 'B2', 'a zip': 'Z' }[name] ?? 'A3';
    const earned = fresh.green.filter((step) => step <= last);
    expect(green, name).toBe(earned.join(' '));
    const { verdicts } = await readHistory(tab);
    const won = Object.keys(verdicts).filter((id) => fresh.history.verdicts[id] === 'pass');
    const expected = won.reduce((sum, id) => sum + fresh.history.points[id], 0);
    expect(points, name).toBe(expected);
    expect(await tab.isVisible('#stale'), name).toBe(false);
  }
  expect(tab.errors).toEqual([]);
});

test('a file from before an answer gets its own results back, even after a reload', async () => {
  const tab = await passA1();
  await replaceCode(tab, FAILS_A2);
  await grade(tab, 'A2');
  await continueFrom(tab, 'A2');
  expect(await readStanding(tab)).toEqual({ green: 'A1 A2', red: '', points: 9 });
  await tab.reload();
  await restore(tab, 'client.ts', 'before it was replaced');
  expect(await readStanding(tab)).toEqual({ green: 'A1', red: 'A2', points: 7 });
});

test('undoing a reset brings back the steps of code that was edited after its grade', async () => {
  const tab = await passA1();
  await replaceCode(tab, `${CORRECT_CLIENT}// An edit.`);
  await tab.click('#reset');
  await settle(tab);
  expect(await readStanding(tab)).toEqual({ green: '', red: '', points: 0 });
  await pressInCode(tab, 'ControlOrMeta+z');
  expect(await readStanding(tab)).toEqual({ green: 'A1', red: '', points: 7 });
});

test("after two answers in a row, Undo gives the student's own code", async () => {
  const tab = await passA1();
  await continueFrom(tab, 'A2');
  await continueFrom(tab, 'A4');
  await tab.click('#versions');
  expect(await tab.locator('dialog[open] >> text=Your code before answer').count()).toBe(1);
  await tab.keyboard.press('Escape');
  await tab.click('.notice >> text="Undo"');
  await settle(tab);
  expect(await readClient(tab)).toBe(CORRECT_CLIENT);
  expect(await readStanding(tab)).toEqual({ green: 'A1', red: '', points: 7 });
});

test("an answer's steps aren't green if its grade is stopped, until the next pass", async () => {
  const tab = await passA1();
  await tab.evaluate(`{
    const stop = document.querySelector('#stop');
    const observer = new MutationObserver(() => {
      if (stop.hidden) return;
      observer.disconnect();
      stop.click();
    });
    observer.observe(stop, { attributes: true });
  }`);
  await pressAnswer(tab, 'A4');
  await waitForText(tab, '#status', 'Stopped');
  expect(await readStanding(tab)).toEqual({ green: '', red: '', points: 0 });
  await grade(tab, 'A4');
  await waitForText(tab, '.headline', 'and so do A1, A2, A3');
  expect(await readStanding(tab)).toEqual({ green: 'A1 A2 A3 A4', red: '', points: 19 });
});

/** Holds back this tab's requests to its grader, until the test calls `release()` in the page. */
const HOLD_GRADES = `{
  const post = Worker.prototype.postMessage;
  const released = new Promise((resolve) => (window.release = resolve));
  Worker.prototype.postMessage = function (message) {
    void released.then(() => post.call(this, message));
  };
}`;

async function startSlowGrade() {
  const { openTab } = await openProfile(browser);
  const [slow, other] = [await openTab(EDITOR), await openTab(EDITOR)];
  await replaceCode(slow, buildProgramAfter(lab, 'A5').get('client.ts') ?? '');
  await slow.evaluate(HOLD_GRADES);
  await slow.click('#grade-part');
  const finish = async (): Promise<void> => {
    await slow.evaluate('release()');
    await waitForText(slow, '#status', 'Part A: 25/25');
  };
  return { slow, other, finish };
}

test('two tabs keep both results, and the newer one wins where they differ', async () => {
  const { slow, other, finish } = await startSlowGrade();
  await replaceCode(other, FAILS_A2);
  await grade(other, 'A1');
  await grade(other, 'A2');
  await finish();
  expect(await slow.isVisible('#stale')).toBe(true);
  expect(await readStanding(slow)).toMatchObject({ green: 'A1 A3 A4 A5', red: 'A2' });
  expect(await slow.evaluate(`localStorage['partial-failure:old:lab1']`)).toBe('A3 A4 A5');
});

test('a grade earns nothing for files that another tab has replaced meanwhile', async () => {
  const { slow, other, finish } = await startSlowGrade();
  await other.click('#reset');
  await finish();
  expect(await listSteps(slow, 'complete')).toEqual([]);
});

test('a zip with other labs says that they are not graded yet', async () => {
  const tab = await (await openProfile(browser)).openTab(EDITOR);
  const history = '{"steps":{"A1":"complete"},"verdicts":{}}';
  await tab.evaluate(`localStorage['partial-failure:history:lab3'] = '${history}'`);
  await openZip(tab, { [CLIENT]: CORRECT_CLIENT, 'labs/lab3-raft/raft.ts': '// mine' });
  expect(await tab.innerText('#notices')).toContain('Not graded yet: Lab 3.');
  await tab.click('header .name');
  await tab.waitForSelector('[data-lab=lab3] [data-step=A1].edited');
});
