/** Helpers that build a site with editors and use it as a student would. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { onTestFinished } from 'vitest';
import type { Lab } from '../../../../kit/manifest.ts';
import { buildSite } from '../../../../site/build-site.ts';
import { listEditorAssets } from '../../../../site/editor/build/editor-assets.ts';
import { installEditorPackages } from '../../../../site/editor/build/editor-files.ts';
import { createFigureFiles } from '../../../../site/figure-files.ts';
import type { Browser, Page, PageOptions } from '../../../../tools/browser/chromium.ts';
import { writeFiles } from '../../../support/temp-folder.ts';
import { BROWSER_TIMEOUT } from '../../../../tools/vitest/test-timeout.ts';

export type Tab = Page & { readonly errors: string[]; readonly requests: string[] };

export async function writeEditorSite(folder: string, labs: readonly Lab[]): Promise<void> {
  const packages = await installEditorPackages();
  if (typeof packages !== 'string') throw packages;
  writeFiles(folder, Object.fromEntries(await buildSite({ isServed: false, hasEditors: true })));
  writeFiles(folder, Object.fromEntries(await createFigureFiles({ own: false })));
  for (const [name, build] of listEditorAssets(labs))
    fs.writeFileSync(path.join(folder, name), await build(packages));
}

/** Opens a fresh browser profile, whose tabs share localStorage. */
export async function openProfile(browser: Browser | string, options: PageOptions = {}) {
  const profile = await (browser as Browser).newContext({
    viewport: { width: 1280, height: 720 },
    ...options,
  });
  onTestFinished(() => profile.close());
  const openTab = async (file: string): Promise<Tab> => {
    const tab = Object.assign(await profile.newPage(), { errors: [], requests: [] }) as Tab;
    tab.setDefaultTimeout(BROWSER_TIMEOUT);
    tab.on('pageerror', (error) => tab.errors.push(error.message));
    tab.on('console', (line) => line.type() === 'error' && tab.errors.push(line.text()));
    tab.on('request', (request) => tab.requests.push(request.url()));
    await tab.goto(file.startsWith('http:') ? file : pathToFileURL(file).href);
    return tab;
  };
  return { openTab, addScript: (script: string) => profile.addInitScript(script) };
}

export async function replaceCode(tab: Tab, text: string): Promise<void> {
  await tab.click('.cm-content');
  await tab.keyboard.press('ControlOrMeta+a');
  await tab.keyboard.insertText(text);
}

export const waitForText = (tab: Tab, selector: string, text: string): Promise<unknown> =>
  tab.waitForSelector(`${selector}:has-text(${JSON.stringify(text)})`);

export async function download(tab: Tab, file: string): Promise<Buffer> {
  const [saved] = await Promise.all([tab.waitForEvent('download'), tab.click('#download')]);
  await saved.saveAs(file);
  return fs.readFileSync(file);
}

/** Generates a client for step A1. `findCall` is the expression that matches a reply to a call. */
export const writeClient = (
  findCall: string,
  afterSend = '',
): string => `import { deferred } from '#harness';
import { isMessage, type Client, type ClientEnv, type Outcome } from './types.ts';

export function createClient(env: ClientEnv): Client {
  const open = new Map<string, (outcome: Outcome) => void>();
  const name = \`\${env.id}/\${env.random()}\`;
  let count = 0;
  env.net.receive((message) => {
    if (!isMessage(message) || message.kind !== 'reply') return;
    const id = ${findCall};
    open.get(id)?.(message.result);
    open.delete(id);
  });
  return {
    call(to, method, args, options) {
      const { promise, resolve } = deferred<Outcome>();
      const id = \`\${name}/\${++count}\`;
      open.set(id, resolve);
      env.net.send(to, { kind: 'request', id, method, args });${afterSend}
      return promise as never;
    },
  };
}
`;
export const WRONG_CLIENT = writeClient(`[...open.keys()][0] ?? ''`);
export const CORRECT_CLIENT = writeClient('message.id');

const DEADLINE = `
      console.log('sent', method);
      void env.sleep(options?.within ?? 10_000).then(() => {
        open.delete(id);
        resolve({ status: 'unknown' });
      });`;
/** Matches replies to the wrong calls, so it fails A1. It passes A2, whose calls don't overlap. */
export const CLIENT_THAT_BREAKS_A1 = writeClient(`[...open.keys()][0] ?? ''`, DEADLINE);
