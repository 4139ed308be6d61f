import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { deferred } from '#harness';
import { listDiffBlocks } from '../../../../programs/answers/answer-page.ts';
import { buildProgramAfter, readAnswers } from '../../../../programs/answers/answers.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { buildSite } from '../../../../site/build-site.ts';
import { createFigureFiles } from '../../../../site/figure-files.ts';
import { serveSite } from '../../../../site/serve-site.ts';
import { readAxe, type Page, type PageOptions } from '../../../../tools/browser/chromium.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';
import { openProfile } from './editor-site.ts';
import { findHiddenControls, ZOOMED } from './find-hidden-controls.ts';
import { openPage, useBrowser } from './open-page.ts';
import { readRecordedGames } from '../../../support/releases/recording.ts';

const browser = await useBrowser();

const folder = createSharedFolder('site-');
if (typeof browser !== 'string') {
  const files = [await buildSite({ isServed: false }), await createFigureFiles({ own: false })];
  for (const some of files) writeFiles(folder, Object.fromEntries(some));
}

/** Opens a page from disk, without a server. */
const openFile = (name: string, options?: PageOptions) =>
  openPage(browser, path.join(folder, name), { ready: 'main', ...options });

/** Returns the serious accessibility violations that axe finds, with the offending elements. */
async function findAxeViolations(page: Page, within = 'html'): Promise<string[]> {
  const isLoaded = await page.evaluate<boolean>('"axe" in window');
  if (!isLoaded) await page.evaluate(`${await readAxe()}; undefined`);
  return page.evaluate(`axe.run('${within}', { preload: false }).then(({ violations }) =>
    violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .map(({ id, nodes }) => id + ': ' + nodes.slice(0, 3).map(({ html }) => html).join(' ')))`);
}

const KINDS = [
  'index',
  'break-it',
  '11-raft-elections',
  'lab3',
  'lab3-rules',
  'lab3-debrief',
  'labs-harness-env.ts',
];
const VIEWS = [
  { width: 390, colorScheme: 'light' },
  { width: 1000, colorScheme: 'dark' },
  { width: 1440, colorScheme: 'light' },
] as const;

test.each(KINDS)('%s is accessible at phone and desktop sizes', async (name) => {
  const [{ width: narrow }] = VIEWS;
  const page = await openFile(`${name}.html`, { viewport: { width: narrow, height: 900 } });
  for (const { width, colorScheme } of VIEWS) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    expect(await findAxeViolations(page), `${width} ${colorScheme}`).toEqual([]);
    const wide = await page.evaluate('document.documentElement.scrollWidth');
    expect(wide, 'a page is not pushed sideways').toBeLessThanOrEqual(width);
  }
});

test.each(['light', 'dark'] as const)(
  'in %s mode, a table is shaded at each edge past which it continues',
  async (colorScheme) => {
    const viewport = { width: 390, height: 900 };
    const page = await openFile('12-raft-log.html', { viewport, colorScheme });
    const table = page.locator('.table', { hasText: 'what you read or think' });
    const firstRow = table.locator('tbody tr').first();

    /** Scrolls the table by a fraction of its overflow, and compares its edges with its middle. */
    const findShadedEdges = async (fraction: number) => {
      await firstRow.scrollIntoViewIfNeeded();
      await table.evaluate((element, share) => {
        element.scrollLeft = share * (element.scrollWidth - element.clientWidth);
      }, fraction);
      const { x, width } = await table.boundingBox();
      // The row's padding has no text, so its pixels show the background.
      const y = (await firstRow.boundingBox()).y + 3;
      const readPixel = (offset: number) =>
        page.screenshot({ clip: { x: x + offset, y, width: 1, height: 1 } });
      const middle = await readPixel(width / 2);
      return {
        left: !middle.equals(await readPixel(2)),
        right: !middle.equals(await readPixel(width - 3)),
      };
    };

    expect(await findShadedEdges(0)).toEqual({ left: false, right: true });
    expect(await findShadedEdges(0.5)).toEqual({ left: true, right: true });
    expect(await findShadedEdges(1)).toEqual({ left: true, right: false });
    await page.setViewportSize({ width: 1440, height: 900 });
    expect(await findShadedEdges(0)).toEqual({ left: false, right: false });
  },
);

test('search works with the keyboard alone, without a server', async () => {
  const page = await openFile('index.html');
  await page.keyboard.press('Control+k');
  await page.waitForSelector('#finder[open] input');
  await page.fill('#finder input', 'majority');
  expect(await page.textContent('#finder li mark')).toMatch(/majority/i);
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('ArrowDown');
  const href = await page.getAttribute('#finder li a:focus', 'href');
  await page.keyboard.press('Enter');
  await page.waitForURL(`**/${href}`);
});

test('typing among the results continues the query, and a button closes search', async () => {
  const page = await openFile('index.html');
  await page.click('#search');
  await page.keyboard.type('votes');
  for (const key of ['Backspace', 'd']) {
    await page.keyboard.press('ArrowDown');
    await page.waitForSelector('#finder a:focus');
    await page.keyboard.press(key);
  }
  expect(await page.inputValue('#finder input')).toBe('voted');
  await page.click('#finder >> text="Close"');
  expect(await page.isVisible('#finder')).toBe(false);
});

test('keys that are pressed before the search index has loaded all count', async () => {
  const page = await openFile('index.html');
  const { promise: isTyped, resolve } = deferred<void>();
  await page.route('**/search.js', (route) => isTyped.then(() => route.continue()));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('one-vote');
  await page.keyboard.press('Enter');
  expect(await page.inputValue('#finder input')).toBe('one-vote');
  expect(await page.textContent('#finder .found')).toBe('Loading…');
  resolve();
  await page.waitForURL('**/lab3-rules.html#one-vote');
});

test('search labels the results that lack a word of the query', async () => {
  const page = await openFile('index.html');
  await page.click('#search');
  await page.fill('#finder input', 'What is a quorum?');
  expect(await page.textContent('#finder li')).not.toContain('Approximate');
  await page.fill('#finder input', 'quorum <zzyzx>');
  expect(await page.textContent('#finder li')).toContain('Approximate match, without: zzyzx');
});

/** Scrolls to each run figure to activate it. */
const showAllRuns = (page: Page): Promise<unknown> =>
  page.waitForFunction(() => {
    const waiting = document.querySelector('figure.run:not(.live)');
    (waiting?.closest('details') ?? waiting)?.scrollIntoView();
    return !waiting;
  });

test.each(['07-scaling', '09-mapreduce', '13-raft-safety', '19-sharding'])(
  'all runs of %s load',
  async (name) => {
    const page = await openFile(`${name}.html`);
    await showAllRuns(page);
    expect(await page.locator('figure.run.live').count()).toBeGreaterThan(0);
  },
);

test("a prediction's setup is on the page until its figure replaces it", async () => {
  const source = fs.readFileSync(path.join(folder, '26-merging.html'), 'utf8');
  expect(source).toMatch(/<blockquote class="setup">\s*<p>After each increment/);
  const page = await openFile('26-merging.html');
  await showAllRuns(page);
  expect(await page.locator('.setup').count()).toBe(0);
});

const QUICKLY = { reducedMotion: 'reduce' } as const;

test('a visitor wins the front page level with the mouse, and the win is saved', async () => {
  const page = await openFile('index.html', QUICKLY);
  const measure = () => page.evaluate<number>(`document.querySelector('.game').offsetHeight`);
  const height = await measure();
  expect(await page.locator('.lab [data-step]:visible').count()).toBe(0);
  for (const [i, text] of ['Deposit 10', 'Next', 'Lose', 'Retry', 'Next'].entries()) {
    await page.waitForSelector(`.game[data-now="${[0, 1, 1001, 1002, 1003][i]}"]`);
    await page.click(`.game button:text-is("${text}")`);
  }
  await page.waitForSelector('.outcome:has-text("You broke it!")');
  expect(await page.textContent('.server.harmed strong')).toBe('20');
  expect(await measure()).toBe(height);
  await page.click('a:text-is("Next level")');
  await page.waitForSelector('.levels .won + [aria-current][data-level=short-memory]');
});

test.each(readRecordedGames())('a level won in an earlier release stays won', async (recorded) => {
  const profile = await openProfile(browser);
  await profile.addScript(`Object.assign(localStorage, ${JSON.stringify(recorded.storage)})`);
  const tab = await profile.openTab(path.join(folder, 'break-it.html'));
  expect(await tab.getAttribute('.levels .won', 'data-level')).toBe('pays-twice');
});

test('a level can be won by keyboard, and its link replays unless it is damaged', async () => {
  const file = path.join(folder, 'break-it.html');
  const fragment = '#level=forgotten-vote';
  const page = await openPage(browser, file, { ready: '[data-now]', fragment, ...QUICKLY });
  const read = (what: string) => page.evaluate<string>(what);
  const keys = 'cut n1 n3;timeout n1;next;next;crash n2;restart n2;timeout n3;next;next';
  for (const key of keys.split(';')) {
    const now = await read(`document.querySelector('.game').dataset.now`);
    for (let tabs = 0; (await read('document.activeElement.dataset.key')) !== key; tabs++) {
      expect(tabs, `Tab reaches ${key}`).toBeLessThan(80);
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
    await page.waitForSelector(`.game:not([data-now="${now}"])`);
  }
  expect(await page.textContent('.outcome:focus')).toContain('One term has two leaders.');
  expect(await findAxeViolations(page)).toEqual([]);
  const link = await read('location.hash');
  await page.click('button:text-is("Same moves, correct program")');
  await page.waitForSelector('.game.correct[data-now="0"]');
  await read(`location.hash = '${link.slice(0, -9)}'`);
  await page.waitForSelector('.notice:has-text("This link is damaged")');
  await read(`location.hash = '${link.replace(/v=[^&]+/, 'v=0.9.0')}'`);
  await page.waitForSelector('.notice:has-text("version 0.9.0")');
  await page.waitForSelector('.outcome:has-text("Broken!")');
  await page.click('button:text-is("Replay from the start")');
  await page.waitForSelector('.coach:has-text("This is a replay")');
  await page.waitForSelector('.ring path.cut', { state: 'attached' });
});

/** Opens level 5, and plays until two votes are in flight. */
async function openElection(viewport: { width: number; height: number }): Promise<Page> {
  const options = { ready: '[data-now]', fragment: '#level=forgotten-vote', viewport, ...QUICKLY };
  const page = await openPage(browser, path.join(folder, 'break-it.html'), options);
  await page.click('[data-key="timeout n1"]');
  await page.click('.next');
  await page.waitForSelector('[data-now="1001"]');
  return page;
}

test("an unfinished game can be shared, and opens at the sender's position", async () => {
  const page = await openElection({ width: 1280, height: 720 });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.click('.share button');
  await page.waitForSelector('button:text-is("Copied")');
  const { hash: fragment } = new URL(await page.evaluate<string>('navigator.clipboard.readText()'));
  const options = { ready: '[data-now="1001"]', fragment, ...QUICKLY };
  const other = await openPage(browser, path.join(folder, 'break-it.html'), options);
  expect(await other.innerText('.stage')).toBe(await page.innerText('.stage'));
  // A click makes the page save its place, which must not turn the game into the reader's own.
  await other.click('h1');
  await other.reload();
  await other.click('button:text-is("Replay from the start")');
  await other.waitForSelector('.coach:has-text("This is a replay")');
  await other.waitForSelector('[data-now="1001"] .coach:has-text("unfinished")');
  await other.click('.next');
  await other.waitForSelector('[data-now="2001"] .coach:has-text("Get a hint")');
  await other.click('h1');
  await other.reload();
  await other.waitForSelector('[data-now="2001"] .coach:has-text("Get a hint")');
});

test.each(readRecordedGames())("an earlier release's link opens at its win", async ({ links }) => {
  const options = { ready: '.outcome:has-text("Broken!")', fragment: links[0], ...QUICKLY };
  const page = await openPage(browser, path.join(folder, 'break-it.html'), options);
  expect(await page.locator('.levels .won').count()).toBe(0);
});

test('a level fits a phone, and tells a screen reader its state but not its solution', async () => {
  const page = await openElection({ width: 390, height: 664 });
  expect((await page.locator('.board').boundingBox())?.height).toBeLessThanOrEqual(664);
  expect((await page.locator('.levels a').first().boundingBox())?.width).toBeGreaterThanOrEqual(44);
  const tree = await page.locator('.game').ariaSnapshot();
  expect(tree).toMatch(/group "n2":\n.*follower term 1\n.*for n1 \(only in memory\)/);
  expect(tree).toContain('link "Build it yourself in Lab 3."');
  expect(tree).not.toContain('Make the voter forget');
});

test.each(ZOOMED)('focused controls are visible in a $width × $height window', async (viewport) => {
  const page = await openElection(viewport);
  await page.focus('.coach button');
  expect(await findHiddenControls(page, 22)).toEqual([]);
});

test('a timeline lists its events for a screen reader, and announces each step', async () => {
  const page = await openFile('00-start-here.html');
  await showAllRuns(page);
  const timeline = page.locator('.diagram').first();
  const tree = await timeline.ariaSnapshot();
  expect(tree).toMatch(/- status\n.*list "Events"[^]*listitem: "5.0 ms, .*request deposit/);
  expect(tree, 'the answer is still hidden').not.toContain('reply');
  await timeline.press('Home');
  await timeline.press('ArrowDown');
  expect(await timeline.ariaSnapshot()).toMatch(/status: "0.0 ms, c1.*deposit m1/);
});

test('a worked answer opens on a click, fits a phone, and copies as plain code', async () => {
  const page = await openFile('lab3.html', {
    viewport: { width: 375, height: 700 },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const paste = () => page.evaluate<string>('navigator.clipboard.readText()');
  const lab = findLab('lab3');
  const fold = '[data-answer=lab3a2]';
  expect(await page.locator('.listing').count()).toBe(0);
  await page.click(`${fold} > summary`);

  const listing = page.locator('.listing:has(del):has(ins)').first();
  const { lines = [] } =
    listDiffBlocks(readAnswers(lab)[1]?.page ?? [])
      .flatMap(({ hunks }) => hunks)
      .find((hunk) => ['+', '-'].every((mark) => hunk.lines.some((line) => line[0] === mark))) ??
    {};
  const code = lines.map((line) => (line[0] === '-' ? '' : `${line.slice(1)}\n`)).join('');
  await listing.locator('pre').selectText();
  await page.keyboard.press('ControlOrMeta+c');
  expect((await paste()).trim()).toBe(code.trim());
  await page.evaluate(`navigator.clipboard.writeText('')`);
  await listing.locator('button').click();
  expect(await paste()).toBe(code);
  const markers = await page.evaluate(`['ins', 'del'].map((tag) =>
    getComputedStyle(document.querySelector(tag), '::before').content)`);
  expect(markers).toEqual(['"+"', '"−"']);

  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await findAxeViolations(page, fold), colorScheme).toEqual([]);
  }
  await page.click('text=Show all of raft.ts');
  expect(await page.textContent(`${fold} details pre`)).toBe(
    buildProgramAfter(lab, 'A2').get('raft.ts'),
  );
  const isTooWide = await page.evaluate(`[...document.querySelectorAll('html, .listing pre')]
    .some((element) => element.scrollWidth > element.clientWidth)`);
  expect(isTooWide).toBe(false);
});

test('a worked answer that fails to download says so, and can be retried', async () => {
  const read = (name: string) => [name, fs.readFileSync(path.join(folder, name))] as const;
  const files = new Map(['lab1.html', 'assets/site.js'].map(read));
  const server = await serveSite(files, 0, () => Promise.resolve(undefined));
  const tab = await (await openProfile(browser)).openTab(`${server.url}lab1.html`);
  await tab.press('[data-answer=lab1a1] > summary', 'Enter');
  expect(await tab.textContent('.worked-answer [role=alert]')).toContain('The download failed.');
  server.show(new Map([read('assets/answers/lab1a1.js')]));
  await tab.click('button:text-is("Try again")');
  await tab.waitForSelector('summary:focus + div .listing ins .k');
  await server.close();
});

test('only opened answers are printed', async () => {
  const page = await openFile('problems.html');
  await page.click('main summary');
  await page.emulateMedia({ media: 'print' });
  const printed = await page.evaluate(`[...document.querySelectorAll('main summary + *')]
    .filter((answer) => answer.checkVisibility()).length`);
  expect(printed).toBe(1);
});

test('a note can be read without JavaScript', async () => {
  const page = await openFile('11-raft-elections.html', { javaScriptEnabled: false });
  await page.click('summary:text-is("The run")');
  expect(await page.textContent('figure.run pre')).toContain('One of three servers is the leader.');
  await page.click('.read-next a');
  await page.waitForSelector('h1:text-is("Fault tolerance")');
});

test('on a phone, the table of contents opens as a popover', async () => {
  const page = await openFile('lab1.html', { viewport: { width: 390, height: 800 } });
  await page.click('button[popovertarget]');
  await page.waitForSelector('#contents:popover-open');
  await page.click('#contents a[href="lab1-rules.html"]');
  await page.waitForSelector('main.rules');
  expect(await page.textContent('h1')).toBe('Lab 1 rules');
});

test('with twenty tabs open, the last one reloads exactly when its page changes', async () => {
  const shown = (text: string) =>
    new Map([
      ['index.html', `<html><script src="assets/reload.js"></script><main><p>${text}</p></main>`],
      ['assets/reload.js', fs.readFileSync(path.join(folder, 'assets/reload.js'), 'utf8')],
    ]);
  const server = await serveSite(shown('before'), 0, () => Promise.resolve(undefined));
  const { openTab } = await openProfile(browser);
  for (let tabs = 1; tabs < 20; tabs++) await openTab(server.url);
  const page = await openTab(server.url);
  await page.waitForResponse(/version/);
  await page.evaluate('document.title = "same"');
  server.show(new Map([...shown('before'), ['other.html', '<main>new</main>']]));
  server.show(shown('before'));
  expect(await page.evaluate('document.title')).toBe('same');
  server.show(shown('after'));
  await page.waitForSelector('p:text-is("after")');
  await page.close();
  await server.close();
});

test.each([
  '05-exactly-once',
  '09-mapreduce',
  '12-raft-log',
  '14-raft-persistence',
  '20-transactions',
])('on a phone, every figure of %s fits, and marks one choice', async (name) => {
  const page = await openFile(`${name}.html`, {
    viewport: { width: 390, height: 800 },
    ...QUICKLY,
  });
  await showAllRuns(page);
  const listFigures = (selector: string, hasFault: (element) => boolean) =>
    page.evaluate(`[...document.querySelectorAll('${selector}')]
        .filter(${hasFault}).map((element) => element.closest('figure').dataset.figure)`);
  const listTooWide = () =>
    listFigures('figure.live, .diagram, .picture', (one) => one.scrollWidth > one.clientWidth);
  await expect.poll(listTooWide).toEqual([]);
  await page.$$eval('.play .continue', (buttons) => buttons.forEach((button) => button.click()));
  const listUnmarked = () =>
    listFigures('.play .choices', (one) => one.querySelectorAll('.correct').length !== 1);
  await expect.poll(listUnmarked).toEqual([]);
  await expect.poll(listTooWide).toEqual([]);
  await page.$$eval('.explorer', (folds) => folds.forEach((fold) => (fold.open = true)));
  await page.waitForFunction(`!document.querySelector('.explorer:not(:has(.server))')`);
  await expect.poll(listTooWide).toEqual([]);
});
