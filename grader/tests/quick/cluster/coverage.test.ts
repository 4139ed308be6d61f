import { expect, test } from 'vitest';
import {
  describeCoverage,
  type EndedRun,
} from '../../../cli/commands/cluster/describe-coverage.ts';
import type { Verdict } from '../../../cluster/judge-run.ts';
import { cluster as lab3 } from '../../../labs/lab3-raft/cluster.ts';
import { cluster as lab4 } from '../../../labs/lab4-kv/cluster.ts';

const RUN: EndedRun = { endsAt: 9000, runs: 1, cutoff: undefined, readBack: undefined };
const VERDICT = { answeredCalls: 5 } as Verdict;
const cutoff = { at: 2000, why: 'the traces were full' };

test.each([
  [{ readBack: { read: 1, written: 1 } }, 'Read back 1 of the 1 written key.'],
  [{ readBack: { read: 0, written: 2 } }, '0 of the 2 written keys. The others got no answer'],
  [{ cutoff }, 'a lost write may have gone unnoticed'],
  [{ cutoff, readBack: { read: 2, written: 2 } }, 'a lost write may have gone unnoticed'],
])('the verdict on a store with %j says: %s', (run, sentence) => {
  expect(describeCoverage(lab4, { ...RUN, ...run }, VERDICT).slice(1)).toEqual([
    expect.stringContaining(sentence),
  ]);
});

test("a lab without keys doesn't mention them", () => {
  expect(describeCoverage(lab3, { ...RUN, cutoff }, VERDICT).join(' ')).not.toContain('keys');
});
