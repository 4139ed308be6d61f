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

async function pressRestore(tab: Tab, ...texts: (string | RegExp)[]): Promise<void> {
  await tab.click('#versions');
  const all = tab.locator('dialog[open] details');
  const item = texts.reduce((items, hasText) => items.filter({ hasText }), all).first();
  await item.evaluate((details) => (details.open = true));
  await item.locator('button:has-text("Restore")').click();
}

async function restore(tab: Tab, ...texts: (string | RegExp)[]): Promise<void> {
  await pressRestore(tab, ...texts);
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
  await waitForText(tab, '.notice', `Opened ${name}`);
}

async function pressInCode(tab: Tab, ...keys: string[]): Promise<void> {
  for (const key of keys) await tab.press('.cm-content', key);
}

async function takeAnswer(tab: Tab, step: string): Promise<void> {
  await pressAnswer(tab, step);
  await waitForText(tab, '.notice', `code of answer ${step}`);
}

/**
 * Each route starts with the code of answer A3, which has passed A1 to A3. It ends when the files
 * have been replaced, without waiting for their grade.
 */
const ROUTES: Record<string, (tab: Tab) => Promise<unknown>> = {
  'an earlier answer': (tab) => takeAnswer(tab, 'A1'),
  'a later answer': (tab) => takeAnswer(tab, 'B2'),
  Undo: (tab) => tab.click('.notice >> text="Undo"'),
  'Ctrl+Z': (tab) => pressInCode(tab, 'ControlOrMeta+z'),
  'Ctrl+Z and redo': (tab) => pressInCode(tab, 'ControlOrMeta+z', 'ControlOrMeta+Shift+Z'),
  'a passing version': (tab) => pressRestore(tab, /Passed A1 /),
  "an answer's backup": (tab) => pressRestore(tab, 'Your code before answer'),
  'an earlier file': (tab) => pressRestore(tab, 'client.ts', 'before it was replaced', 'Math.abs'),
  'a reset': (tab) => tab.click('#reset'),
  'a zip': (tab) => openZip(tab, { [CLIENT]: CLIENT_THAT_BREAKS_A1 }),
  async 'a deletion'(tab) {
    const moved = 'labs/lab1-rpc/moved.ts';
    const text = buildProgramAfter(lab, 'A3').get('client.ts') ?? '';
    await openZip(tab, { [CLIENT]: "export * from './moved.ts';", [moved]: text });
    await settle(tab);
    await tab.click('#tabs >> text=moved.ts');
    await tab.click('#delete');
  },
  async 'the code that passed'(tab) {
    await replaceCode(tab, CLIENT_THAT_BREAKS_A1);
    await grade(tab, 'A2');
    await tab.click('text=Restore the code that passed A1');
  },
};

async function reload(tab: Tab): Promise<void> {
  await tab.reload();
  await tab.waitForSelector('html[data-ready]');
}

const INTERRUPTIONS: Record<string, (tab: Tab) => Promise<unknown>> = {
  nothing: settle,
  'a grade': (tab) => grade(tab, 'A1'),
  'a reload': reload,
  async 'a second tab'(tab) {
    const other = await tab.context().newPage();
    await other.goto(tab.url());
    await other.waitForSelector('html[data-ready]');
    await grade(other as Tab, 'A1');
    await other.close();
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

test('after every route and interruption, the standing is that of a fresh grade', async () => {
  const tab = await passA1();
  const dice = createDice('routes');
  const interruptions = dice.shuffled(Object.keys(INTERRUPTIONS));
  for (const [i, route] of dice.shuffled(Object.keys(ROUTES)).entries()) {
    // An upload's own grade of the whole lab is a request, and an interruption cancels it.
    const interruption = route === 'a zip' ? 'nothing' : interruptions[i % interruptions.length];
    const name = `${route}, and then ${interruption}`;
    await tab.click('#tabs >> text=client.ts');
    await replaceCode(tab, `${FAILS_A2}Math.abs(${i});\n`);
    await continueFrom(tab, 'A3');
    await ROUTES[route](tab);
    await tab.waitForTimeout(dice.between(0, 300));
    await INTERRUPTIONS[interruption](tab);
    await settle(tab);

    const { green, points } = await readStanding(tab);
    const fresh = await gradeAfresh(await readFiles(tab));
    // Only the steps that the student has reached are graded again, unless the route is an upload.
    const last = { 'an earlier answer': 'A1', 'a later answer': 'B2', 'a zip': 'Z' }[route] ?? 'A3';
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
  await settle(tab);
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

/** Passes A1 to A3 and fails A4, takes A4's answer, and undoes that without a grade ending. */
async function undoWithHeldGrade() {
  const tab = await (await openProfile(browser)).openTab(EDITOR);
  await replaceCode(tab, buildProgramAfter(lab, 'A3').get('client.ts') ?? '');
  for (const step of ['A1', 'A2', 'A3', 'A4']) await grade(tab, step);
  const earned = await readStanding(tab);
  expect(earned.green).toBe('A1 A2 A3');
  await continueFrom(tab, 'A4');
  await tab.evaluate(HOLD_GRADES);
  await tab.click('.notice >> text="Undo"');
  expect(await readStanding(tab)).toMatchObject({ green: '', points: 0 });
  return { tab, earned };
}

test('a failing grade that interrupts a regrade keeps its report, and all points', async () => {
  const { tab, earned } = await undoWithHeldGrade();
  await tab.click('#grade-step');
  await tab.evaluate('release()');
  await settle(tab);
  expect(await readStanding(tab)).toEqual(earned);
  expect(await tab.innerText('#status')).toContain('Step A4: ');
});

test('a reload resumes a regrade', async () => {
  const { tab, earned } = await undoWithHeldGrade();
  await reload(tab);
  await settle(tab);
  expect(await readStanding(tab)).toEqual(earned);
});

test('another tab finishes the regrade of a tab that closes', async () => {
  const { openTab } = await openProfile(browser);
  const [closing, other] = [await openTab(EDITOR), await openTab(EDITOR)];
  await closing.evaluate(HOLD_GRADES);
  await takeAnswer(closing, 'A2');
  await closing.close();
  await waitForText(other, '#points', '9 of 100');
  expect(await readStanding(other)).toEqual({ green: 'A1 A2', red: '', points: 9 });
});

test("an open tab regrades the files that another lab's editor has replaced", async () => {
  const tab = await passA1();
  const other = (await tab.context().newPage()) as Tab;
  await other.goto(tab.url().replace('lab1-editor', 'lab3-editor'));
  await openZip(other, { [CLIENT]: FAILS_A2 });
  await waitForText(tab, '.headline', 'Step A1 passes');
  expect(await readStanding(tab)).toEqual({ green: 'A1', red: '', points: 7 });
});

test("the current code's pass wins over a failure of older code that ends first", async () => {
  const { openTab } = await openProfile(browser);
  const [older, newer] = [await openTab(EDITOR), await openTab(EDITOR)];
  for (const [tab, step] of [
    [older, 'A3'],
    [newer, 'A5'],
  ] as const) {
    await replaceCode(tab, buildProgramAfter(lab, step).get('client.ts') ?? '');
    await tab.evaluate(HOLD_GRADES);
    await tab.click('#grade-part');
  }
  for (const tab of [older, newer]) {
    await tab.evaluate('release()');
    await settle(tab);
  }
  expect(await readStanding(newer)).toEqual({ green: 'A1 A2 A3 A4 A5', red: '', points: 25 });
});

test('Ctrl+Z undoes an answer in all of its files, and redo brings all of them back', async () => {
  const tab = await passA1();
  const own = await readFiles(tab);
  await continueFrom(tab, 'B2');
  const answer = await readFiles(tab);
  await tab.click('#tabs >> text=client.ts');
  await pressInCode(tab, 'ControlOrMeta+z');
  await tab.click('#tabs >> text=server.ts');
  expect(await tab.innerText('.cm-content')).toContain("todo('B1')");
  expect(await readFiles(tab)).toMatchObject(own);
  await tab.click('#tabs >> text=client.ts');
  await pressInCode(tab, 'ControlOrMeta+Shift+Z');
  expect(await readFiles(tab)).toEqual(answer);
});

test("an answer doesn't tick its unfinished part, or pass for the student's code", async () => {
  const tab = await passA1();
  await openZip(tab, { 'labs/lab3-raft/raft.ts': '// mine' });
  await openZip(tab, { 'labs/lab3-raft/raft.ts': '// mine, later' });
  await continueFrom(tab, 'A3');
  expect(await tab.textContent('#report')).toMatch(/· Part A .* only \d graded +15\/15/);
  expect(await tab.locator('.notice').allInnerTexts()).toEqual([expect.stringContaining('Undo')]);
  await tab.click('#versions');
  const versions = await tab.innerText('dialog[open]');
  expect(versions).toContain('The code of answer A3 ✓ Passed A1, A2, A3');
  expect(versions).not.toContain('raft.ts');
});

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
