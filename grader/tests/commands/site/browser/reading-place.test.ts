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
  await tab.click('a[rel=next]');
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
