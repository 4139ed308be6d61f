import type { LifeHandle } from '#harness';
import type { Command, Index, Snapshot } from '../../../../labs/lab3-raft/types.ts';

/**
 * Throws unless `value` is a number, which the rules require. Checking during the call makes the
 * stack trace point to the program's faulty code.
 */
function assertNumber(call: string, name: string, value: unknown): void {
  if (typeof value === 'number') return;
  const type = value === null ? 'null' : typeof value;
  throw new TypeError(`machine.${call} wants a number for \`${name}\`, not ${type}`);
}

/** Returns callbacks that report each applied entry and restored snapshot to the monitors. */
export const createServiceProbes = (life: LifeHandle) => ({
  applied: Object.freeze((index: Index, command: Command): void => {
    assertNumber('apply', 'index', index);
    life.probe('apply', { index, command });
  }),
  restored: Object.freeze((snapshot: Snapshot): void => {
    assertNumber('restore', 'snapshot.lastIncludedIndex', snapshot?.lastIncludedIndex);
    assertNumber('restore', 'snapshot.lastIncludedTerm', snapshot.lastIncludedTerm);
    const { lastIncludedIndex, lastIncludedTerm, data } = snapshot;
    life.probe('restore', { lastIncludedIndex, lastIncludedTerm, data });
  }),
});
