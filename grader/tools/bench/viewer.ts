import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TraceEvent } from '#harness';
import { runScenario } from '#kit';
import { defineScenario, startTraffic, type RaftStory } from '#kit/lab3';
import { defineScenario as defineStoreScenario, runClerks } from '#kit/lab4';
import { changeMapsUntil, defineScenario as defineShardScenario } from '#kit/lab5';
import { launchChromium, type Browser } from '../browser/chromium.ts';
import { solutionEntry } from '../../course/paths.ts';
import type { Scenario } from '../../kit/scenario.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { createRunPage } from '../../viewer/file/run-page-file.ts';

const EVENT_COUNT = 100_000;
const STEPS = 50;

/** A page's CPU times and file size. */
export type ViewerBench = {
  readonly lab: string;
  readonly openMs: number;
  readonly stepMs: number;
  /** The baseline: the time to open a page that only parses the same events from JSON. */
  readonly plainMs: number;
  readonly bytes: number;
};

const LONG = {
  points: 0,
  title: 'a long run.',
  note: '',
  shape: 'story',
  witnesses: {},
  limits: { events: 10 * EVENT_COUNT, time: 300_000 },
} as const;

/** Five Raft servers under constant load, with periodic crashes. */
const raftScenario = defineScenario({
  ...LONG,
  steps: ['D3'],
  async run(story: RaftStory) {
    const servers = story.startServers(5, { snapshotEvery: 20 });
    const clients = startTraffic(story, { gap: 100 });
    while (story.now() < 140_000) {
      await story.sleep(5000);
      const server = story.dice.pick(servers);
      story.crash(server);
      await story.sleep(500);
      story.restart(server);
    }
    clients.stop();
  },
});

/** A key-value store whose state accumulates over thousands of requests. */
const storeScenario = defineStoreScenario({
  ...LONG,
  steps: ['C3'],
  async run(story) {
    story.startServers(3);
    story.startClients(['c1', 'c2', 'c3']);
    await runClerks(story, { gap: 5, until: 110_000, within: 1000 });
  },
});

/** Shards migrate among three groups while three clients write. */
const shardScenario = defineShardScenario({
  ...LONG,
  steps: ['C2'],
  async run(story) {
    const groups = ['g1', 'g2', 'g3'];
    story.startCluster({ groups: groups.length });
    story.startClients(['c1', 'c2', 'c3']);
    await story.join(groups);
    const until = 75_000;
    const changes = changeMapsUntil(story, ['k1'], groups, until);
    await runClerks(story, { gap: 10, until, keys: ['a', 'b', 'c'], within: 1000 });
    await changes;
  },
});

const LONG_RUNS = [
  { id: 'lab3', scenario: raftScenario },
  { id: 'lab4', scenario: storeScenario },
  { id: 'lab5', scenario: shardScenario },
] as const;

async function createLongRun(lab: Lab, scenario: Scenario): Promise<readonly TraceEvent[]> {
  const { events } = await runScenario(scenario, { lab: lab.id, entry: solutionEntry(lab) });
  if (events.length < EVENT_COUNT) throw new Error(`the run has only ${events.length} events`);
  return events.slice(-EVENT_COUNT);
}

const createPlainPage = (events: readonly TraceEvent[]): string =>
  `<script type="application/json">${JSON.stringify(events).replaceAll('<', '\\u003c')}</script>` +
  '<script>JSON.parse(document.scripts[0].textContent)</script><p data-ready>Ready.</p>';

/** Returns the CPU time in ms to open the page, and per step. Wall-clock time would be noisier. */
async function measureTimes(browser: Browser, file: string): Promise<readonly [number, number]> {
  const page = await browser.newPage();
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const readTime = async (): Promise<number> => {
    const { metrics } = await tools.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  };
  await page.goto(pathToFileURL(file).href);
  await page.waitForSelector('[data-ready]');
  const opened = await readTime();
  for (let i = 0; i < STEPS; i++) {
    await page.keyboard.press('ArrowUp');
    await page.evaluate('new Promise(requestAnimationFrame)');
  }
  return [opened, ((await readTime()) - opened) / STEPS];
}

/** Measures the viewer on runs of 100,000 events. Returns an explanation if there is no browser. */
export async function benchViewer(): Promise<readonly ViewerBench[] | string> {
  const browser = await launchChromium();
  if (typeof browser === 'string') return browser;
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-viewer-'));
  const results: ViewerBench[] = [];
  try {
    for (const { id, scenario } of LONG_RUNS) {
      const lab = LABS.find((one) => one.id === id);
      if (!lab) throw new Error(`there is no ${id}`);
      const events = await createLongRun(lab, scenario as Scenario);
      const run = { name: 'Whole run', events, eventCount: events.length, digest: '' };
      const shown = { lab: id, scenario: 'bench', title: LONG.title, rules: [], runs: [run] };
      const file = path.join(folder, `${id}.html`);
      fs.writeFileSync(file, await createRunPage(lab.folder, shown));
      const [openMs, stepMs] = await measureTimes(browser, file);
      const plainFile = path.join(folder, `${id}-plain.html`);
      fs.writeFileSync(plainFile, createPlainPage(events));
      const [plainMs] = await measureTimes(browser, plainFile);
      results.push({ lab: id, openMs, stepMs, plainMs, bytes: fs.statSync(file).size });
    }
    return results;
  } finally {
    fs.rmSync(folder, { recursive: true });
    await browser.close();
  }
}
