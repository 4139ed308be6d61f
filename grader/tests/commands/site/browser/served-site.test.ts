/** `npm run notes`, with a student who edits and grades while its pages are open. */
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { deferred } from '#harness';
import { ROOT } from '../../../../course/paths.ts';
import { Course } from '../../../support/cli/bad-input/course.ts';
import { until } from '../../../support/until.ts';
import { CLIENT_THAT_BREAKS_A1, CORRECT_CLIENT, openProfile } from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const CLIENT = 'labs/lab1-rpc/client.ts';
const browser = await useBrowser();
const course = new Course().shorten().skipTypeCheck().useOneHost();
for (const name of ['notes', 'docs', ...fs.globSync('*.md', { cwd: ROOT })])
  fs.cpSync(path.join(ROOT, name), course.path(name), { recursive: true });
// Without a desktop, the command doesn't open the user's browser.
course.change('grader/cli/terminal/open-in-browser.ts', "env['CI']", 'env');
course.change('grader/cli/commands/notes.ts', /const PORTS = .*/, 'const PORTS = [0];');

const server = course.start(['notes']);
let output = '';
for (const stream of [server.stdout, server.stderr]) stream.on('data', (data) => (output += data));
afterAll(async () => {
  process.kill(-Number(server.pid));
  await once(server, 'close');
});
await until(() => output.includes('Ctrl-C'));
const [url] = /http:\S+\//.exec(output);

const readFrontPage = async (): Promise<string> => (await fetch(url)).text();

test("a lab's card has no caption until there is progress, and leads to the work", async () => {
  const tab = await (await openProfile(browser)).openTab(`${url}notes.html`);
  // A live reload could interrupt the reading of the card.
  await tab.route(/version/, (route) => route.abort());
  const readCard = async (): Promise<string[]> => {
    await tab.goto(url);
    return tab.locator('[data-lab=lab1] :is(.standing, .doors > :first-child)').allInnerTexts();
  };
  const gradeInEditor = (steps: object) =>
    tab.evaluate(`localStorage['partial-failure:history:lab1'] =
      '${JSON.stringify({ steps, time: Date.now() })}'`);
  fs.rmSync(course.path('labs/lab1-rpc/asking.ts'));
  await course.run(['reset', 'lab1', '--yes']);
  await course.run(['grade', 'lab1a1']);
  await expect.poll(readFrontPage).toMatch(/data-time="[1-9].*"\s+data-has-work="false"/);
  expect(await readCard()).toEqual(['', 'Open the editor']);
  await gradeInEditor({});
  expect(await readCard()).toEqual(['', 'Open the editor']);

  course.write(CLIENT, CORRECT_CLIENT);
  await expect.poll(readCard).toEqual(['', 'Assignment']);
  await course.run(['grade', 'lab1a1']);
  await expect.poll(readFrontPage).toContain('7 of 100 points');
  await gradeInEditor({});
  expect(await readCard()).toEqual([expect.stringMatching(/^Your code in labs/), 'Assignment']);
  await gradeInEditor({ A1: 'complete' });
  expect(await readCard()).toEqual(['Your code in the editor', 'Open the editor']);
});

test('the front page shows a grade that ends before its first poll', async () => {
  const tab = await (await openProfile(browser)).openTab(`${url}notes.html`);
  const { promise: isGraded, resolve } = deferred<void>();
  await tab.route(/version/, (route) => isGraded.then(() => route.continue()));
  await tab.goto(url);
  course.write(CLIENT, 'let numbers = ;');
  await course.run(['grade', 'lab1a2']);
  await expect.poll(readFrontPage).toContain('The last grade failed');
  resolve();
  await tab.waitForSelector('.build-error');
});

test("a step's report stays on the front page when another step is graded", async () => {
  course.write(CLIENT, CLIENT_THAT_BREAKS_A1);
  await course.run(['grade', 'lab1a1']);
  const tab = await (await openProfile(browser)).openTab(url);
  const report = await tab.textContent('#lab1-A1-report');
  expect(report).toContain('To see the run');
  await course.run(['grade', 'lab1a2']);
  await tab.waitForSelector('[data-lab=lab1] [data-step=A2].complete');
  expect(await tab.textContent('#lab1-A1-report')).toBe(report);

  course.write(CLIENT, CORRECT_CLIENT);
  await course.run(['grade', 'lab1a1']);
  await tab.waitForSelector('#lab1-A1-report', { state: 'detached' });
  expect(fs.existsSync(course.path('.grades/lab1.failures.json'))).toBe(false);
});

test.each([1280, 390])(
  "at %i px, the front page stays in place when a failed step's report disappears",
  async (width) => {
    course.write(CLIENT, CLIENT_THAT_BREAKS_A1);
    await course.run(['grade', 'lab1a1']);
    await expect.poll(readFrontPage).toContain('lab1-A1-report');
    // A taller window would reach the end of the shorter page.
    const profile = await openProfile(browser, { viewport: { width, height: 300 } });
    const tab = await profile.openTab(url);
    await tab.click('.failure summary');
    await tab.$eval('#lab1-A1-report li', (event) => event.scrollIntoView());
    const measureTop = async () => (await tab.locator('h3#lab1').boundingBox()).y;
    const top = await measureTop();

    course.write(CLIENT, CORRECT_CLIENT);
    await course.run(['grade', 'lab1a1']);
    await tab.waitForSelector('#lab1-A1-report', { state: 'detached' });
    await tab.waitForSelector('.game[data-now]');
    expect(Math.abs((await measureTop()) - top)).toBeLessThan(2);
  },
);

test("a lab's figures are built only for a page that shows them", async () => {
  // Building Lab 2's figures then prints an error.
  course.write('labs/lab2-mapreduce/plays/scaling.ts', 'let numbers = ;');
  course.change('notes/README.md', '# Notes', '# Edited');
  await expect.poll(async () => (await fetch(`${url}notes.html`)).text()).toContain('Edited');
  const tab = await (await openProfile(browser)).openTab(url);
  await tab.waitForSelector('.game[data-now]');
  await tab.goto(`${url}04-messages-and-rpc.html`);
  await tab.$eval('details:has(figure.run), figure.run', (figure) => figure.scrollIntoView());
  await tab.waitForSelector('figure.live');
  expect(output).not.toContain("figures can't run");
  await fetch(`${url}assets/figures-lab2.js`);
  await until(() => output.includes("Lab 2's figures can't run"));
});
