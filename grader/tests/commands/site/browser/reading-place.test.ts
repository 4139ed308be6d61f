import path from 'node:path';
import { expect, test } from 'vitest';
import { BROWSER_TIMEOUT } from '../../../../tools/vitest/test-timeout.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { openProfile, writeEditorSite } from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const browser = await useBrowser();
const folder = createSharedFolder('reading-place-');
if (typeof browser !== 'string') await writeEditorSite(folder, []);

const WAIT = { timeout: BROWSER_TIMEOUT };
const measureTop = async (element): Promise<number> => (await element.boundingBox()).y;

/** Doesn't wait for the element to be stable, since scrolling to it makes the page replace it. */
const showFirstFigure = (tab): Promise<void> =>
  tab
    .locator('details:has(figure.run), figure.run')
    .first()
    .evaluate((element) => element.scrollIntoView());

test('Reload and Back keep the place, the predictions and the open folds', async () => {
  const profile = await openProfile(browser, { reducedMotion: 'reduce' });
  const tab = await profile.openTab(path.join(folder, '05-exactly-once.html'));
  await showFirstFigure(tab);
  await tab.waitForSelector('[data-figures=ready]');
  const choice = tab.locator('figure.live .choices button').first();
  await choice.click();
  const fold = tab.locator('#exercises ~ details, #exercises ~ * details').first();
  await fold.locator('summary').first().click();
  const heading = tab.locator('#summary');
  await heading.evaluate((element) => element.scrollIntoView());
  const top = await measureTop(heading);

  const leaveAndReturn = async (): Promise<void> => {
    await tab.locator('a[href="glossary.html"]').first().dispatchEvent('click');
    await tab.waitForURL(/glossary/);
    await tab.goBack();
  };
  for (const comeBack of [leaveAndReturn, () => tab.reload()]) {
    await comeBack();
    await expect
      .poll(async () => Math.abs((await measureTop(heading)) - top), WAIT)
      .toBeLessThan(2);
    expect(await fold.getAttribute('open')).toBe('');
  }
  await showFirstFigure(tab);
  expect(await choice.getAttribute('aria-pressed')).toBe('true');
  expect(tab.errors).toEqual([]);
});

test('a prediction is kept when the reader returns by a link, in any tab', async () => {
  const profile = await openProfile(browser, { reducedMotion: 'reduce' });
  const note = path.join(folder, '05-exactly-once.html');
  const tab = await profile.openTab(note);
  await showFirstFigure(tab);
  await tab.waitForSelector('[data-figures=ready]');
  await tab.locator('figure.live .choices button').nth(1).click();
  await tab.click('.read-next a');
  await tab.click('a[rel=prev]');
  await tab.waitForURL(/05-exactly-once/);
  for (const one of [tab, await profile.openTab(note)]) {
    await showFirstFigure(one);
    await one.waitForSelector('[data-figures=ready]');
    const choice = one.locator('figure.live .choices button').nth(1);
    expect(await choice.getAttribute('aria-pressed')).toBe('true');
    expect(await one.locator('.choices [aria-pressed=true]').count()).toBe(1);
  }
});

test('a link to a run on the same page goes there, and Back returns', async () => {
  const profile = await openProfile(browser, { reducedMotion: 'reduce' });
  const tab = await profile.openTab(path.join(folder, '19-sharding.html'));
  const link = tab.getByRole('link', { name: 'npm run play lab5', exact: true }).last();
  for (let visit = 0; visit < 2; visit++) {
    await link.click();
    await expect.poll(() => measureTop(link), WAIT).toBeGreaterThan(2000);
  }
  await tab.goBack();
  await expect.poll(async () => Math.abs((await measureTop(link)) - 360), WAIT).toBeLessThan(360);
  expect(tab.errors).toEqual([]);
});

/** Opens a note, and returns one of its figures once it is interactive. */
async function openFigure(note: string, play: string, options = {}) {
  const profile = await openProfile(browser, { reducedMotion: 'reduce', ...options });
  const tab = await profile.openTab(path.join(folder, note));
  return { tab, figure: await showFigure(tab, play) };
}

async function showFigure(tab, play: string) {
  const selector = `figure[data-figure*='story ${play}"']`;
  await tab.$eval(selector, (figure) => (figure.closest('details') ?? figure).scrollIntoView());
  await tab.waitForSelector(`${selector}.live`);
  return tab.locator(selector);
}

/** Leaves by each way back in turn, and checks that `read` then gives what it gives now. */
async function expectToReturn(tab, read: () => Promise<unknown>): Promise<void> {
  const before = await read();
  await tab.reload();
  await expect.poll(read, WAIT).toEqual(before);
  await tab.locator('a[href="glossary.html"]').first().dispatchEvent('click');
  await tab.waitForURL(/glossary/);
  await tab.goBack();
  await expect.poll(read, WAIT).toEqual(before);
  expect(tab.errors).toEqual([]);
}

const readFigure = (figure) =>
  figure.evaluate((element) => ({
    event: element.querySelector('.event')?.textContent,
    folds: [...element.querySelectorAll('details')].map(({ open }) => open),
    pressed: [...element.querySelectorAll('[aria-pressed=true]')].map((one) => one.textContent),
    changes: element.querySelector('.changes')?.textContent,
    isOnScreen: Math.abs(element.querySelector('.event')?.getBoundingClientRect().top) < 200,
  }));

test.each([1280, 390])(
  'at %i px, Reload and Back return to the same event of an opened run',
  async (width) => {
    const viewport = { width, height: 720 };
    const { tab, figure } = await openFigure('18-replicated-kv.html', 'asked-twice', { viewport });
    await figure.locator('.choices button').first().click();
    await figure.locator('.signs summary').click();
    await figure.locator('.explorer summary').click();
    await figure.locator('.picture .server').first().waitFor();
    await figure.getByText('Show causal past').click();
    await figure.getByLabel('Next event').click();
    await figure.locator('.event').evaluate((event) => event.scrollIntoView());
    await figure.locator('.diagram').evaluate((diagram) => diagram.focus({ preventScroll: true }));
    await tab.keyboard.press('ArrowDown');
    expect(await readFigure(figure)).toMatchObject({ folds: [true, true], isOnScreen: true });
    await expectToReturn(tab, () => readFigure(figure));
  },
);

test('each figure keeps its changes and its link, although the URL has only the last', async () => {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const note = '18-replicated-kv.html';
  const { tab, figure: first } = await openFigure(note, 'asked-twice', { permissions });
  const second = await showFigure(tab, 'lease');
  for (const figure of [first, second]) {
    await figure.locator('.continue').click();
    await figure.locator('.explorer summary').click();
    await figure.getByText('New seed').click();
    await figure.locator('.question.changed').waitFor();
    await figure.getByLabel('Previous event').click();
  }
  expect(tab.url()).toContain('#run=lab4+lease');
  await expectToReturn(tab, () => Promise.all([first, second].map(readFigure)));
  await first.getByText('Copy link').click();
  await first.getByText('Copied').waitFor();
  expect(await tab.evaluate('navigator.clipboard.readText()')).toBe(
    tab.url().replace('+lease', '+asked-twice'),
  );
});

test("Reload and Back keep an experiment's parameter", async () => {
  const { tab, figure } = await openFigure('07-scaling.html', 'speedup');
  await figure.locator('.continue').click();
  await figure.locator('.dial button:text-is("40")').click();
  const readPressed = () => figure.locator('[aria-pressed=true]').allTextContents();
  await expect.poll(readPressed, WAIT).toEqual(['40']);
  await expectToReturn(tab, readPressed);
});

test("Reload and Back reopen a worked answer's file", async () => {
  const tab = await (await openProfile(browser)).openTab(path.join(folder, 'lab3.html'));
  await tab.click('[data-answer=lab3a2] > summary');
  await tab.click('text=Show all of raft.ts');
  const file = tab.locator('[data-answer=lab3a2] details[open] pre');
  await file.click();
  expect(await file.count()).toBe(1);
  await expectToReturn(tab, () => file.count());
});
