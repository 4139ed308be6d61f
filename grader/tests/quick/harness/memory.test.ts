import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Replayer, World } from '#harness';
import { expect, test } from 'vitest';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as (options?: { type: 'minor' }) => void;

const WORLDS = 40;
const MEGABYTE = 2 ** 20;

/** Creates many 1 MB worlds, and counts those that survive two minor garbage collections. */
function countKeptWorlds(create: (seed: string) => World): number {
  collect();
  const before = process.memoryUsage().arrayBuffers;
  for (let i = 0; i < WORLDS; i++)
    Object.assign(create(String(i)), { load: new ArrayBuffer(MEGABYTE) });
  // Collect twice, because the first minor GC only moves the surviving objects.
  for (let i = 0; i < 2; i++) collect({ type: 'minor' });
  return (process.memoryUsage().arrayBuffers - before) / MEGABYTE;
}

// Grading creates thousands of worlds. When they weren't collected promptly, the garbage collector
// spent a twelfth of the grading time copying them.
test('an unreferenced world is garbage collected quickly', () => {
  expect(countKeptWorlds((seed) => new World({ seed }))).toBeLessThan(WORLDS / 4);
});

test('a world that replayed a script is garbage collected quickly', () => {
  const kept = countKeptWorlds((seed) => {
    const world = new World({ seed });
    void new Replayer(
      world,
      { steps: [], fates: [] },
      () => '',
      () => () => ({}),
    );
    return world;
  });
  expect(kept).toBeLessThan(WORLDS / 4);
});
