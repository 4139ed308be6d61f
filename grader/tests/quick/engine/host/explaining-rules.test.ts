import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT, solutionEntry } from '../../../../course/paths.ts';
import { withDiagnosticRules } from '../../../../engine/host/tasks/diagnostic-rules.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { addRules } from '../../../../kit/lab-kit.ts';
import { findLab, loadKit, loadProgram } from '../../../../labs/run-scenario.ts';

const lab = findLab('lab3');
const suite = await readSuite({ ...lab, parts: lab.parts.slice(0, 1) });
const scenarios = Object.fromEntries(suite.map(({ id, scenario }) => [id, scenario]));

/** Adds a rule for the last step of part A that fails whenever it is checked. */
const kit = addRules(await loadKit(lab.id), {
  rules: [{ id: 'later', from: 'A4', sentence: '', note: '' }],
  monitors: [
    {
      rules: ['later'],
      create: ({ report, options }) => ({
        observe: ({ type }) =>
          void (type === 'send' && options['breaks'] && report('later', '', '', [])),
      }),
    },
  ],
});

test.each([
  ['explains a failure if that step is implemented', solutionEntry(lab), ['later']],
  [
    'is omitted until that step is implemented',
    path.join(ROOT, 'grader/labs/lab3-raft/starting-points/a4-votes-in-memory.ts'),
    undefined,
  ],
])('a rule of a later step %s', async (_, entry, added) => {
  const { extraRules: _own, ...usual } = scenarios['3a-one-vote'] ?? expect.unreachable();
  const scenario = { ...usual, options: { breaks: true } };
  const setup = { kit, scenario, program: await loadProgram(entry, lab) };
  expect((await withDiagnosticRules(setup, ['seed'], scenarios)).extraRules).toEqual(added);
});
