/** Finds a bug in a student's Lab 6 with the page that `replay --open` writes, and nothing else. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { beforeAll, expect, test, vi } from 'vitest';
import { findLab } from '../../../../labs/run-scenario.ts';
import type { Page } from '../../../../tools/browser/chromium.ts';
import { editSources } from '../../../../tools/edit-source.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { Course } from '../../../support/cli/bad-input/course.ts';
import { openPage, useBrowser } from './open-page.ts';

const browser = await useBrowser();
const course = new Course().useOneHost().skipTypeCheck();

beforeAll(async () => {
  const files = editSources(readSampleProgram(findLab('lab6')), 'this.restore();', '');
  for (const [name, text] of Object.entries(files)) course.write(name, text);
  vi.stubEnv('CI', 'true'); // Otherwise, the page would open in the desktop's browser.
  await course.run(['replay', '6a-restart', '--seed', '1', '--open']).finally(vi.unstubAllEnvs);
});

const open = (): Promise<Page> =>
  openPage(browser, course.path('.grades/runs/6a-restart.html'), {
    ready: '[data-ready]',
    viewport: { width: 1366, height: 768 },
    bypassCSP: true,
  });

async function search(page: Page, text: string): Promise<void> {
  await page.fill('input[type=search]', text);
  await page.press('input[type=search]', 'Enter');
}

test('a restart shows the lost variable, whose name leads to the line that set it', async () => {
  const page = await open();
  await page.click('.memory-tab');
  await search(page, 'restarts');
  const lost = page.locator('.restart > table tr', { hasText: 'pageCount' });
  expect(await lost.locator('td').last().innerText()).toBe('0');

  await lost.locator('button').click();
  expect(await page.innerText('.history [aria-current=true]')).toMatch(/→ 0 \(decreased\)$/);
  await page.keyboard.press('N');
  expect(await page.innerText('.history .current')).toMatch(/^gossip\.ts:\d+ .*pageCount/);
  expect(await page.innerText('.node-state .followed')).toContain('pageCount');

  await page.addScriptTag({
    content: fs.readFileSync(createRequire(import.meta.url).resolve('axe-core'), 'utf8'),
  });
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    const found = await page.evaluate(`axe.run('.memory', { preload: false }).then(
      ({ violations }) => violations.map(({ id, nodes }) => id + ': ' + nodes[0].html))`);
    expect(found, colorScheme).toEqual([]);
  }

  await page.click('.code-tab');
  expect(await page.innerText('.source.acted')).toContain('pageCount');
});

test('a search for a name opens its history, and says what the filter hides', async () => {
  const page = await open();
  await search(page, 'pageCount');
  expect(await page.isVisible('.history')).toBe(true);

  await page.click('[popovertarget]');
  await page.uncheck('.menu label:has-text("n1") input');
  await page.keyboard.press('Escape');
  expect(await page.textContent('.found')).toMatch(/the filter hides \d+ more$/);
  await page.click('text=Show all');
  expect(await page.textContent('.found')).not.toContain('filter');
});

test('the Content fold stays open from event to event', async () => {
  const page = await open();
  await page.click('.cluster-tab');
  await search(page, 'saved');
  await page.click('.event summary');
  await page.keyboard.press('n');
  expect(await page.isVisible('.event pre')).toBe(true);
});
