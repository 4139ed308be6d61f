import { expect, test } from 'vitest';
import { World, type BootNode } from '#harness';
import { solutionEntry } from '../../../engine/parent/grade.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import type { Start } from '../../../../labs/lab3-raft/node.ts';
import type { LogCell, RaftCells, RaftEnv } from '../../../../labs/lab3-raft/types.ts';

const { start } = (await import(solutionEntry(findLab('lab3')))) as { start: Start };

/** Counts the log entries that a save must copy. Entries that are already on disk are frozen. */
const unknownIn = (log: LogCell | undefined): number =>
  log?.entries.filter((entry) => !Object.isFrozen(entry)).length ?? 0;

/** Proposes commands to a leader, and returns how many entries each save had to copy. */
async function copiedBy(proposals: number): Promise<number[]> {
  const copied: number[] = [];
  const save = (disk: RaftEnv['disk']) => (cells: Partial<RaftCells>) => {
    if (cells.log) copied.push(unknownIn(cells.log));
    disk.save(cells);
  };
  const boot: BootNode = (given) => {
    const env = given as unknown as RaftEnv;
    const disk = { ...env.disk, save: save(env.disk) };
    return start({ ...env, disk }, { servers: ['n1'] });
  };
  const world = new World({ seed: 'a long log' });
  const end = await world.run(async () => {
    world.addNode('n1', boot);
    world.startNode('n1');
    await world.sleep(1000);
    for (let n = 0; n < proposals; n++) await world.invoke('n1', 'propose', `command ${n}`);
  });
  expect(end).toMatchObject({ end: 'done' });
  return copied;
}

test('a leader copies one entry when it saves one more, however long its log is', async () => {
  const copied = await copiedBy(300);
  expect(copied).toEqual(Array.from({ length: 300 }, () => 1));
});
