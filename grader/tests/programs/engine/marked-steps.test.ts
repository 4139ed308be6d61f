/** Labs 4 and 5 use the reference for a step that no `todo` gives away. */
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { buildProgramAfter } from '../../../engine/answers/answers.ts';
import { openLabPool } from '../../../engine/grade.ts';
import { openSubmission } from '../../../engine/programs/submission.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { writeProgram } from '../../../tools/answers/program-folders.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

const root = createSharedFolder('marked-steps-');
// Lab 5's hosts have the trials of both earlier labs.
const { workers } = await openLabPool(findLab('lab5'), 1);
afterAll(() => workers.end());

function writeAnswer(labId: string, step: string, edit = (text: string) => text): void {
  const lab = findLab(labId);
  const files = [...buildProgramAfter(lab, step)].map(([name, text]) => [name, edit(text)]);
  writeProgram(lab, path.join(root, lab.folder), new Map(files));
}

async function listMissingSteps(labId: string): Promise<string[]> {
  const top = findLab(labId);
  writeAnswer('lab5', 'A1');
  const entry = path.join(root, top.folder, 'index.ts');
  const submission = await openSubmission(top, entry, undefined, workers);
  return submission.describeSubstitutions(top.parts).map((text) => text.split(/ is not|, so/)[0]);
}

test.each([
  ['lab4', 'B2', 'C3', ['Step B3 of your Lab 3']],
  ['lab4', 'B4', 'C3', ['Step C1 of your Lab 3']],
  ['lab5', 'D2', 'B2', ['Step B3 of your Lab 4', 'Step D3 of your Lab 3']],
])('%s with Lab 3 at %s and Lab 4 at %s', async (labId, raftStep, storeStep, missing) => {
  writeAnswer('lab3', raftStep);
  writeAnswer('lab4', storeStep);
  expect(await listMissingSteps(labId)).toEqual(missing);
});

const removeMarks = (text: string): string => text.replaceAll(/^.*\/\/ TODO.*\n/gm, '');

test('a skipped A3 is noticed', async () => {
  const skip = (text: string) => text.replaceAll('this.observeTerm(reply.term);', '// TODO A3');
  writeAnswer('lab3', 'D3', skip);
  writeAnswer('lab4', 'C3');
  expect(await listMissingSteps('lab4')).toEqual(['Step A3 of your Lab 3']);
});

test("an unfinished lab's missing step is noticed without its mark", async () => {
  writeAnswer('lab3', 'B4', removeMarks);
  writeAnswer('lab4', 'B2', removeMarks);
  const [raftStep] = await listMissingSteps('lab4');
  const [storeStep] = await listMissingSteps('lab5');
  expect(raftStep).toBe('Step C1 of your Lab 3 is missing or incomplete');
  expect(storeStep).toBe('Step B3 of your Lab 4 is missing or incomplete');
});

test("a finished lab's bug isn't taken for a missing step", async () => {
  writeAnswer('lab3', 'D3', (text) => text.replaceAll('this.observeTerm(reply.term);', ''));
  writeAnswer('lab4', 'C3');
  expect(await listMissingSteps('lab5')).toEqual([]);
});

test('finished labs are used even if they have leftover marks', async () => {
  const marks = ['A3', 'A4', 'B3', 'B4', 'C1', 'D3'].map((step) => `// TODO ${step}\n`).join('');
  writeAnswer('lab3', 'D3', (text) => text + marks);
  writeAnswer('lab4', 'C3', (text) => text + marks);
  expect(await listMissingSteps('lab5')).toEqual([]);
});
