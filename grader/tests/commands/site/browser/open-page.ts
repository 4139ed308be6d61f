import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, onTestFinished } from 'vitest';
import {
  launchChromium,
  type Browser,
  type Page,
  type PageOptions,
} from '../../../../tools/browser/chromium.ts';
import { reportMissingTool } from '../../../support/missing-tool.ts';
import { BROWSER_TIMEOUT } from '../../../../tools/vitest/test-timeout.ts';

/**
 * Launches a browser for a test file. If no browser is available, skips the file's tests and
 * returns the reason.
 */
export async function useBrowser(): Promise<Browser | string> {
  const browser = await launchChromium();
  if (typeof browser === 'string') {
    reportMissingTool('Tests in a browser', browser);
    beforeEach((context) => context.skip(browser));
  } else afterAll(() => browser.close());
  return browser;
}

/** Opens a file or a URL for the current test, which fails if the page logs or throws an error. */
export async function openPage(
  browser: Browser | string,
  file: string,
  options: PageOptions & { readonly ready: string; readonly fragment?: string },
): Promise<Page> {
  if (typeof browser === 'string') throw new Error(browser);
  const { ready, fragment = '', ...rest } = options;
  const page = await browser.newPage(rest);
  page.setDefaultTimeout(BROWSER_TIMEOUT);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  await page.goto((file.startsWith('http:') ? file : pathToFileURL(file).href) + fragment);
  await page.waitForSelector(ready);
  return page;
}
