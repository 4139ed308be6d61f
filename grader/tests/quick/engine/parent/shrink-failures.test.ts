import { expect, test } from 'vitest';
import type { ShrinkTask } from '../../../../engine/protocol/messages.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';
import { shrinkFailures } from '../../../../engine/parent/explain/shrink-failures.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import type { TaskOutcome } from '../../../../engine/protocol/task-outcome.ts';

const IDS = ['1a-first-call', '1a-herd', '1b-ghost'];
const violation = { rule: 'at-most-once', text: '', node: '', at: 1, proof: [] };
const rows = IDS.map((id) => ({ id, failure: { violation, trace: { script: {} } } }));

/** Lists the searches that run when the report shows these scenarios. */
async function listSearches(isShown?: (id: string) => boolean): Promise<string[]> {
  const searches: string[] = [];
  const run = (id: string, { truncateOnly }: ShrinkTask): Promise<TaskOutcome<ShrinkTask>> => {
    searches.push(`${id} ${truncateOnly ? 'briefly' : 'long'}`);
    const result = { run: { violation }, faults: {}, end: 'put-off' };
    return Promise.resolve({ kind: 'result', result } as unknown as TaskOutcome<ShrinkTask>);
  };
  const [suite, kit] = [await readSuite(findLab('lab1')), await loadKit('lab1')];
  await shrinkFailures(rows as unknown as GradedScenario[], suite, kit, run, () => {}, isShown);
  return searches;
}

test('only the failure that is shown gets a full search', async () => {
  expect(await listSearches((id) => id === '1a-herd')).toEqual([
    '1a-first-call briefly',
    '1a-herd long',
    '1b-ghost briefly',
  ]);
  expect(await listSearches()).toEqual(IDS.map((id) => `${id} long`));
});
