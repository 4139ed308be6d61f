/** Labs 4 and 5 use the reference for a step that no `todo` gives away. */
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { buildProgramAfter } from '../../../engine/answers/answers.ts';
import { openLabPool } from '../../../engine/grade.ts';
import { listCorrectPrograms, variants } from '../../../engine/programs/implementations.ts';
import { openSubmission } from '../../../engine/programs/submission.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { writeProgram } from '../../../tools/answers/program-folders.ts';
import { editSources } from '../../../tools/edit-source.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

// An outer folder that is named after a lab must not make every file a part of that lab.
const root = path.join(createSharedFolder('step-trial-'), 'lab3-raft');
// Lab 5's hosts have the trials of both earlier labs.
const { workers } = await openLabPool(findLab('lab5'), 1);
afterAll(() => workers.end());

function writeAnswer(labId: string, step: string, from?: string | RegExp, to = ''): void {
  const lab = findLab(labId);
  const files = Object.fromEntries(buildProgramAfter(lab, step));
  const edited = from ? editSources(files, from, to) : files;
  writeProgram(lab, path.join(root, lab.folder), new Map(Object.entries(edited)));
}

async function listSubstitutions(labId: string): Promise<readonly string[]> {
  const top = findLab(labId);
  writeAnswer('lab5', 'A1');
  const entry = path.join(root, top.folder, 'index.ts');
  return (await openSubmission(top, entry, undefined, workers)).describeSubstitutions(top.parts);
}

const listCommands = async (labId: string): Promise<string[]> =>
  (await listSubstitutions(labId)).map((text) => text.split('npm run grade ').at(-1));

test.each([
  ['lab4', 'B2', 'C3', ['lab3b3']],
  ['lab4', 'B4', 'C3', ['lab3c1']],
  ['lab5', 'D2', 'B2', ['lab4b3', 'lab3d3']],
  ['lab5', 'D3', 'C3', []],
])('%s with Lab 3 at %s and Lab 4 at %s', async (labId, raftStep, storeStep, commands) => {
  writeAnswer('lab3', raftStep);
  writeAnswer('lab4', storeStep);
  expect(await listCommands(labId)).toEqual(commands);
});

test('the message says what the trial saw, but not whether the step is unwritten', async () => {
  writeAnswer('lab3', 'D3', /this.observeTerm\(reply.term\);/g);
  writeAnswer('lab4', 'C3');
  expect(await listSubstitutions('lab4')).toEqual([
    'In a trial run of your Lab 3, a replaced leader claimed to lead long after its requests got ' +
      'through again, so parts A, B, C and D ran on the reference Lab 3. To see the failure, ' +
      'grade step A3, or the whole lab if that step passes: npm run grade lab3a3',
  ]);
});

test.each([
  ['throws as it loads', /^/, "throw new Error('no');"],
  ['returns no status', /\bstatus\(\).*\{$/m, '$& return null;'],
  ['throws in a call', /\bstatus\(\).*\{$/m, "$& throw new Error('no');"],
  ["can't enter the sandbox", /^/, "console.log('-->');"],
])('a Raft that %s is left for the scenarios to judge', async (_, from, to) => {
  writeAnswer('lab3', 'D3', from, to);
  writeAnswer('lab4', 'C3');
  expect(await listSubstitutions('lab5')).toEqual([]);
});

test.each(['lab3', 'lab4'])('the trial accuses no correct program of %s', async (id) => {
  const lab = findLab(id);
  for (const { name, entry } of [...listCorrectPrograms(lab), ...variants(lab)]) {
    const { program } = await openSubmission(lab, entry, 'solution');
    const { result } = await workers.run(program, { type: 'trial', lab: id });
    expect.soft(result, name).toEqual({ lackedSteps: [] });
  }
});
