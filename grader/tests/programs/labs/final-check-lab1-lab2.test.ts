import path from 'node:path';
import { expect, test } from 'vitest';
import { gradingFolder, solutionEntry } from '../../../course/paths.ts';
import type { OwnTest } from '../../../kit/own-test.ts';
import { startTraffic, type BankStory } from '../../../labs/lab1-rpc/story/index.ts';
import type { MapReduceStory } from '../../../labs/lab2-mapreduce/story/index.ts';
import { findLab, recordScenario, runScenario } from '../../../labs/run-scenario.ts';

/**
 * Returns the violated rule, or the verdict if no rule was violated. Uses seed 2 because it
 * produces restarts and duplicate messages in Lab 1.
 */
async function judge(
  id: string,
  options: Omit<OwnTest, 'title'>,
  mutant?: string,
): Promise<string> {
  const lab = findLab(id);
  const entry = mutant ? path.join(gradingFolder(lab), `mutants/${mutant}.ts`) : solutionEntry(lab);
  const { run } = await runScenario({ title: '', ...options }, { lab: id, entry, seed: 'test/2' });
  return run.violation?.rule ?? run.error ?? run.verdict;
}

const OPTED_IN = { finalCheck: true, variesSetup: true };

async function abandonBank(story: BankStory): Promise<void> {
  story.addBank();
  story.addBank({}, 'branch');
  story.addNode('c1', { clients: 2, durable: true });
  startTraffic(story, { nodes: ['c1'], clients: 2, open: 4, gap: 50, calls: Infinity });
  await story.sleep(100);
  story.world.beginFault({ kind: 'crash', node: 'branch' });
  story.nemesis.crash('bank');
  story.nemesis.beginFaultWhen(
    { event: 'send', node: 'bank', nth: 2 },
    { kind: 'crash', node: 'c1' },
  );
}

async function abandonJob(story: MapReduceStory): Promise<void> {
  story.startJob({ lengths: [100, 400, 400], workers: 2 });
  await story.until(() => story.mappedInputs.size === 2);
  for (const worker of story.workers) story.nemesis.crash(worker);
}

test.each([
  ['lab1', abandonBank, 'c20-reads-from-an-empty-cache', 'results-match-ledger'],
  ['lab2', abandonJob, 'mr-16-lost-output-stays-lost', 'finishes'],
])('%s checks a custom scenario that ends mid-fault, if asked', async (lab, run, mutant, rule) => {
  expect(await judge(lab, { run, ...OPTED_IN })).toBe('pass');
  expect(await judge(lab, { run, ...OPTED_IN }, mutant)).toBe(rule);
  expect(await judge(lab, { run }, mutant)).toBe('pass');
});

async function leaveCallPending(story: BankStory): Promise<void> {
  story.addClients(['c1']);
  void story.deposit('c1', 1, { within: 600_000 });
  await story.sleep(1);
}

test.each<[string, string, Omit<OwnTest, 'title'>]>([
  ['lab1', 'no running client', { run: async () => {} }],
  ['lab1', 'think time', { run: async (story: BankStory) => void story.addBank({ think: 501 }) }],
  ['lab1', 'never returned', { steps: ['A2'], run: leaveCallPending }],
  ['lab2', 'running coordinator', { run: async () => {} }],
])('%s warns when it skips the final check: %s', async (lab, reason, options) => {
  const entry = solutionEntry(findLab(lab));
  const { run } = await recordScenario({ title: '', ...options, ...OPTED_IN }, { lab, entry });
  expect(run).toMatchObject({ verdict: 'pass', warnings: [expect.stringContaining(reason)] });
});
