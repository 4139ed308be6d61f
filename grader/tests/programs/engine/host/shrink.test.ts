import path from 'node:path';
import { expect, test } from 'vitest';
import { loadProgram } from '../../../../labs/run-scenario.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import { mutantFolder } from '../../../../course/paths.ts';
import { listScriptFaults } from '../../../../engine/run/script-pieces.ts';
import { shrinkScript } from '../../../../engine/host/shrink/shrink.ts';
import type { RunScript } from '../../../../engine/host/shrink/shrink-trials.ts';
import { describeSwarms, shorteningOf } from './swarms.ts';

const { lab, firstFailure, shorten } = await shorteningOf('lab1');

await describeSwarms('lab1', 20);

const mutant = (name: string): Promise<NodeProgram> =>
  loadProgram(path.join(mutantFolder(lab), `${name}.ts`), lab);

test('the same failure shrinks to the same story', async () => {
  const program = await mutant('d3-new-id-in-a-new-life');
  const [one, other] = [await shorten('1d-storm', program), await shorten('1d-storm', program)];
  expect(other.short).toEqual(one.short);
});

test('each remaining fault is tested for blame', async () => {
  const { short } = await shorten('1c-storm', await mutant('c2-books-then-memory'));
  const faults = listScriptFaults(short.script);
  expect(short.runsWithoutFault.map((run) => run && run.verdict)).toEqual(faults.map(() => 'pass'));
  const crashes = faults.filter((piece) => piece.fault?.kind === 'crash');
  expect(crashes.map(({ fault }) => fault.node)).toEqual(['bank']);
});

test("a violation of a whole-run rule isn't shrunk", async () => {
  const { script, run } = await firstFailure('1a-herd', await mutant('a11-no-jitter'));
  if (!run.violation) throw new Error('no violation');
  const never: RunScript = async () => expect.unreachable();
  expect(await shrinkScript(script, run.violation, never, { needsWholeRun: true })).toMatchObject({
    script,
    runs: 0,
  });
});
