import { expect, test } from 'vitest';
import { HandWrittenRaftRun } from '../hand-written-run.ts';
import { readMonitor } from './read-rules.ts';

test.each([false, true])(
  'a reader is called the leader unless it restarted: %s',
  (hasRestarted) => {
    const run = new HandWrittenRaftRun({}, undefined, undefined, [readMonitor]);
    run.elect('n1', 1, ['n2']).apply('n2', 1, 'x1');
    if (hasRestarted) run.restart('n1');
    const call = { node: 'n1', life: run.life('n1'), call: 0, method: 'read' };
    run.emit({ type: 'invoke', ...call, args: [] });
    run.emit({ type: 'return', ...call, value: { applied: 0 } });
    expect(run.violations[0]?.rule).toBe('read-is-fresh');
    expect(run.violations[0]?.text.includes('n1 is the newest leader')).toBe(!hasRestarted);
  },
);
