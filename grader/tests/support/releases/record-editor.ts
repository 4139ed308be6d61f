/** Records what a release's editor stores in the browser after a student has used it. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { launchChromium, type Page } from '../../../tools/browser/chromium.ts';
import { BOARD_MOVES, CODE_BEFORE_ANSWER, PREDICTED_CHOICE, SIDE_PANE_SHARE } from './recording.ts';

async function replaceCode(tab: Page, text: string): Promise<void> {
  await tab.click('.cm-content');
  await tab.keyboard.press('ControlOrMeta+a');
  await tab.keyboard.insertText(text);
}

async function playOnBoard(tab: Page): Promise<void> {
  await tab.click('text=Break it');
  const board = tab.frameLocator('#board iframe');
  for (const button of [...BOARD_MOVES.map((key) => `[data-key="${key}"]`), 'text=Back']) {
    await board.locator('.game[aria-busy=false]').waitFor();
    await board.locator(button).first().click();
  }
  await board.locator(`.story:has-text("Move ${BOARD_MOVES.length - 1}.")`).waitFor();
}

async function failOtherLab(tab: Page, root: string): Promise<void> {
  await tab.goto(pathToFileURL(path.join(root, 'site/lab2-editor.html')).href);
  const tasks = fs.readFileSync(path.join(root, 'labs/lab2-mapreduce/tasks.ts'), 'utf8');
  await replaceCode(tab, `${tasks}throw new Error('A bug.');\n`);
  await tab.click('#grade-step');
  await tab.waitForFunction(
    `Object.keys(localStorage).some((key) => key.endsWith('history:lab2'))`,
  );
}

async function continueFromAnswer(tab: Page, root: string): Promise<void> {
  await tab.goto(pathToFileURL(path.join(root, 'site/lab6-editor.html')).href);
  await replaceCode(tab, CODE_BEFORE_ANSWER);
  await tab.goto(pathToFileURL(path.join(root, 'site/lab6.html')).href);
  await tab.click('text=Show the answer to step A1');
  await tab.click('text=Continue from this answer in the editor');
  await tab.click('button:text("Continue from this answer")');
  await tab.waitForSelector('#step-A1.complete');
}

async function failToBuild(tab: Page, root: string): Promise<void> {
  await tab.goto(pathToFileURL(path.join(root, 'site/lab7-editor.html')).href);
  await replaceCode(tab, "import './missing.ts';\n");
  await tab.click('#grade-step');
  await tab.waitForFunction(`localStorage['partial-failure:history:lab7']?.includes('buildError')`);
}

async function answerPrediction(tab: Page, root: string): Promise<void> {
  await tab.goto(pathToFileURL(path.join(root, 'site/05-exactly-once.html')).href);
  await tab
    .locator('details:has(figure.run), figure.run')
    .first()
    .evaluate((element) => element.scrollIntoView());
  await tab.waitForSelector('[data-figures=ready]');
  await tab.locator('figure.live .choices button').nth(PREDICTED_CHOICE).click();
}

async function widenSidePane(tab: Page): Promise<void> {
  await tab.focus('#side');
  await tab.keyboard.press('ArrowRight');
  await tab.waitForSelector(`#side[aria-valuenow="${SIDE_PANE_SHARE}"]`);
}

/**
 * Simulates a student who creates two files, deletes one, passes step A1, and plays on the board.
 * They then fail the first step of Lab 2, grade a missing import in Lab 7, continue from an answer in
 * Lab 6, resize a pane, and answer a note's prediction.
 * @param root a clone with Lab 1 solved and the site built in `site/`
 * @returns all of `localStorage`, as JSON
 */
export async function recordEditor(root: string): Promise<string> {
  const browser = await launchChromium();
  if (typeof browser === 'string') throw new Error(browser);
  const tab = await browser.newPage();
  tab.setDefaultTimeout(300_000);
  tab.on('dialog', (dialog) => void dialog.accept());
  await tab.goto(pathToFileURL(path.join(root, 'site/lab1-editor.html')).href);
  await replaceCode(tab, fs.readFileSync(path.join(root, 'labs/lab1-rpc/client.ts'), 'utf8'));
  for (const name of ['mine', 'deleted']) {
    await tab.click('#add');
    await tab.keyboard.type(`${name}.ts\n`);
    await replaceCode(tab, `export const ${name} = 'Élève';\n`);
  }
  await tab.click('#delete');
  await tab.click('#grade-step');
  await tab.waitForSelector('#step-A1.complete');
  await playOnBoard(tab);
  await failOtherLab(tab, root);
  await failToBuild(tab, root);
  await continueFromAnswer(tab, root);
  await widenSidePane(tab);
  await answerPrediction(tab, root);
  const stored = await tab.evaluate<string>('JSON.stringify({ ...localStorage }, undefined, 2)');
  await browser.close();
  return stored;
}
