import { expect, test } from 'vitest';
import { solutionEntry } from '../../../course/paths.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import { RunWatcher } from '../../../suites/run-watcher.ts';
import { findLab, loadKit } from '../../../labs/run-scenario.ts';
import { createHostInProcess } from '../../support/host-in-process.ts';

const lab = findLab('lab3');

/** Runs a scenario on two seeds, and returns its mistakes. */
async function findMistakes(run: (story) => unknown): Promise<string[]> {
  const scenario = { steps: ['A1'], witnesses: {}, run: async (story) => void (await run(story)) };
  const host = createHostInProcess(await loadKit(lab.id), { mine: scenario });
  const watcher = new RunWatcher('exam', { jobs: 1, ...host });
  const { program } = await openSubmission(lab, solutionEntry(lab));
  const seeds = ['one', 'two'].map((seed, i) => ({ number: i + 1, seed }));
  const task = {
    type: 'run',
    scenario: 'mine',
    seeds,
    keepGoing: false,
    rerunRate: 0,
    tailSize: 0,
  };
  await watcher.run(program, task);
  return watcher.listMistakes('mine');
}

const SAVE = { event: 'save', nth: 1 };

test.each<(story) => unknown>([
  (story) => story.crash('s1'),
  (story) => story.restart('s1'),
  ({ nemesis }) => nemesis.isolate('s1'),
  ({ nemesis }) => nemesis.cut('n1', 's1'),
  ({ nemesis }) => nemesis.drop({ to: ['n1', 's1'] }),
  ({ nemesis }) => nemesis.crashAtEndOfSave('s1', 10),
  ({ nemesis }) => nemesis.beginFault({ kind: 'bridge', node: 's1', groups: [['n1'], ['n2']] }),
  ({ nemesis }) =>
    nemesis.beginFaultWhen({ ...SAVE, node: 's1' }, { kind: 'crash', node: 'n1' }, 9),
  ({ nemesis }) => nemesis.beginFaultWhen(SAVE, { kind: 'pause', node: 's1' }, 9),
])('a fault on an unknown node is a mistake: %s', async (inject) => {
  const mistakes = await findMistakes(async (story) => {
    await story.startServers(2);
    inject(story);
  });
  expect(mistakes).toEqual([
    'scenarios/mine.ts: a fault names s1, but there is no such node. The nodes are: n1, n2.',
  ]);
});

test.each<(story) => unknown>([
  (story) => (story.nemesis.isolate('n2'), story.startServers(2)),
  (story) => (story.nemesis.isolate('n3'), story.startServers(story.seed === 'one' ? 2 : 3)),
  async (story) => {
    await story.startServers(2, { puppets: ['n2'] });
    story.puppet('n2');
    story.nemesis.cut('n1', 'n2');
  },
])('a node that starts later, on another seed or as a puppet is real: %s', async (run) => {
  expect(await findMistakes(run)).toEqual([]);
});

test('the message says if the runs failed', async () => {
  const mistakes = await findMistakes((story) => {
    story.nemesis.isolate('n1');
    throw new Error('too early');
  });
  expect(mistakes).toEqual([expect.stringMatching(/are: none\. The correct program failed/)]);
});
