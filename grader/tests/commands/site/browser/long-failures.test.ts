/** Opens long failures of a student's own Labs 3 to 5, in a saved page and in the editor. */
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import type { TraceEvent } from '#harness';
import { MAX_TRACE_EVENTS } from '../../../../engine/run/trace-tail.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { editSource } from '../../../../tools/edit-source.ts';
import { readRunPage } from '../../../../viewer/file/run-page-file.ts';
import { Course } from '../../../support/cli/bad-input/course.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { until } from '../../../support/until.ts';
import { openProfile, writeEditorSite } from './editor-site.ts';
import { useBrowser } from './open-page.ts';

const browser = await useBrowser();
const labs = ['lab3', 'lab4', 'lab5'].map(findLab);
const course = new Course().useOneHost().skipTypeCheck();
const site = createSharedFolder('long-failures-');
if (typeof browser !== 'string') await writeEditorSite(site, labs.slice(1));

const FAILURES = [
  {
    lab: 'lab4',
    scenario: '4c-storm',
    file: 'labs/lab4-kv/server.ts',
    from: /(snapshot\(\): Plain \{\s*)return this\.state;/,
    to: "$1console.log('snapshot'); return { ...(this.state as object), sessions: [] };",
  },
  {
    lab: 'lab5',
    scenario: '5c-swarm-of-three',
    file: 'labs/lab5-sharding/holdings.ts',
    from: 'num > (held',
    to: "console.log('checks', num) === undefined && num >= (held",
  },
];

/** Lists the simulator's restarts, each with the term that the node's disk had then. */
function listRestarts(events: readonly TraceEvent[]) {
  const terms = new Map<string, unknown>();
  return events.flatMap((event) => {
    const isSaved = event.type === 'durable' || (event.type === 'torn' && event.kept);
    if (isSaved && 'currentTerm' in event.cells) terms.set(event.node, event.cells.currentTerm);
    const isRestart = event.type === 'start' && event.life > 1 && terms.has(event.node);
    return isRestart ? [{ ...event, term: terms.get(event.node) }] : [];
  });
}

async function checkRun(viewer, name: string, events: readonly TraceEvent[]): Promise<void> {
  const search = async (words: string): Promise<string> => {
    await viewer.locator('input[type=search]').fill(words);
    await viewer.locator('input[type=search]').press('Enter');
    return viewer.locator('.event').textContent();
  };
  await viewer.locator(`.toolbar button:text-is("${name}")`).click();
  expect(await viewer.locator('header').textContent()).not.toContain('events are shown');

  const { proof } = events.findLast(({ type }) => type === 'violation');
  for (const { at, text } of proof)
    expect(await search(`${at.toFixed(3)} ${text}`)).toContain(at.toFixed(3));
  const crashes = events.filter(({ type }) => type === 'crash');
  expect(crashes).not.toEqual([]);
  for (const { at, node } of crashes.slice(0, 5))
    expect(await search(`${at.toFixed(3)} ${node} crashes`)).toContain(`${at.toFixed(3)} ms`);

  const restarts = listRestarts(events).filter(({ node }) => !node.startsWith('d'));
  for (const { at, node, term } of [...restarts.slice(0, 2), ...restarts.slice(-2)]) {
    await search(`${at.toFixed(3)} ${node} restarts`);
    expect(await viewer.locator('.card.selected .badge').textContent()).toBe(`saved term ${term}`);
  }
}

test.each(FAILURES)('$scenario is whole, and has the state of the simulator', async (failure) => {
  const { lab, scenario, file, from, to } = failure;
  const files = Object.assign({}, ...labs.filter(({ id }) => id <= lab).map(readSampleProgram));
  files[file] = editSource(files[file], from, to);
  for (const [name, text] of Object.entries(files)) course.write(name, text);
  vi.stubEnv('CI', 'true'); // Otherwise, the page would open in the desktop's browser.
  await course.run(['grade', scenario, '--open']).finally(vi.unstubAllEnvs);
  const saved = course.path(`.grades/runs/${scenario}.html`);
  const runs = readRunPage(saved).runs.slice(0, 2);
  expect(runs.map(({ events }) => events.length)).toEqual(runs.map((run) => run.eventCount));
  expect(runs[1].eventCount).toBeGreaterThan(4 * MAX_TRACE_EVENTS);
  expect(listRestarts(runs[1].events)).not.toEqual([]);

  const profile = await openProfile(browser, { viewport: { width: 1366, height: 768 } });
  const page = await profile.openTab(saved);
  for (const { name, events } of runs) await checkRun(page, name, events);
  expect(page.errors).toEqual([]);

  await profile.addScript(`for (const [file, text] of ${JSON.stringify(Object.entries(files))})
    localStorage['partial-failure:file:' + file] ??= text;`);
  const editor = await profile.openTab(path.join(site, `${lab}-editor.html`));
  await editor.waitForSelector('.cm-content');
  await editor.locator('#scenario').evaluate((menu, id) => (menu.value = id), scenario);
  await editor.click('#show-run');
  // This waits for a long grade, and not just for the page.
  await until(async () => (await editor.locator('#stage iframe').count()) > 0);
  for (const { name, events } of runs)
    await checkRun(editor.frameLocator('#stage iframe'), name, events);
  expect(editor.errors).toEqual([]);
});
