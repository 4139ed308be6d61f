/** Which stalls count as a hang that is already known. The runner is fake, so nothing waits. */
import { expect, test } from 'vitest';
import { describeExceededLimit } from '../../../../engine/parent/score/explanations.ts';
import { KnownLoops } from '../../../../engine/parent/score/known-loops.ts';

const NAMES = ['own', 'ownStore', 'ownRaft', 'reference'];
const FILES = [['raft', 'store'], ['store'], ['raft'], []];
const bases = NAMES.map((name, i) => ({
  code: name,
  inputs: [...FILES[i], 'shards'],
  mapStack: (stack) => [{ file: stack.split(':')[0], line: Number(stack.split(':')[1]) }],
}));

/**
 * Runs each scenario on each base, and lists the runs that were cut short.
 * @param findLoop returns a loop such as `shards:1` that a run hangs in, or `slow shards:1`
 */
async function listShortRuns(findLoop, scenarios = ['a', 'b']) {
  const run = async ({ code }, { scenario }) => {
    const [name, guards] = code.split('\n');
    const loop = findLoop(name, scenario);
    if (!loop || (loop.startsWith('slow') && !guards)) return { kind: 'result' };
    const stack = loop.replace('slow ', '');
    const exceeded = { kind: 'hung', at: 0, stack, limit: guards ? 150 : 5000 };
    return { kind: 'hung', exceeded, ...(loop !== 'no loop' && { isAtLoop: true }) };
  };
  const loops = new KnownLoops({ jobs: 1, run }, scenarios.length);
  const short = [];
  for (const scenario of scenarios)
    for (const program of bases) {
      const { exceeded } = await loops.run(program, { type: 'run', scenario }, bases);
      if (exceeded?.limit !== 150) continue;
      short.push(`${scenario} ${program.code}`);
      // The report mustn't quote the guard's 0.15 s as if it were the limit.
      expect(describeExceededLimit(exceeded, false)).toContain('time limit in another run');
    }
  return short;
}

test("a loop of the graded lab is cut short, except on the student's own labs", async () => {
  expect(await listShortRuns(() => 'shards:1')).toEqual(
    ['a', 'b'].flatMap((scenario) => NAMES.slice(1).map((name) => `${scenario} ${name}`)),
  );
});

test('a loop of an earlier lab is cut short where that lab runs', async () => {
  const findLoop = (name) => (name === 'own' || name === 'ownStore' ? 'store:1' : undefined);
  expect(await listShortRuns(findLoop)).toEqual(['a ownStore', 'b ownStore']);
});

test("a loop that only the student's store makes endless gets the full limit", async () => {
  const findLoop = (name) => (name === 'own' || name === 'ownStore' ? 'shards:1' : 'slow shards:1');
  expect(await listShortRuns(findLoop)).toEqual([]);
});

test("a known loop gets the full limit in a scenario that hasn't hung in it", async () => {
  const findLoop = (name, scenario) =>
    scenario === 'a' ? 'shards:1' : name === 'own' ? 'shards:2' : 'slow shards:1';
  expect(await listShortRuns(findLoop)).toEqual(['a ownStore', 'a ownRaft', 'a reference']);
});

test('a hang outside any loop gets the full limit', async () => {
  expect(await listShortRuns(() => 'no loop')).toEqual([]);
});
