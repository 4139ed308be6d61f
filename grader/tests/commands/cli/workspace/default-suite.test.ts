/**
 * Tests that if a handout's suite extends a lab, students are graded with that suite by default.
 */
import { expect, test } from 'vitest';
import { runCommand } from '../../../../cli/main.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { captureOutput } from '../../../support/capture-output.ts';
import { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { editSource } from '../../../../tools/edit-source.ts';
import { readSampleFile } from '../../../support/sample-program.ts';
import { sumPoints } from '../../../support/sum-points.ts';

const deposit = (step, amount) => `export default {
  title: 'a deposit arrives.', steps: ['${step}'], points: 10,
  async run(story) {
    story.addGivenBank();
    story.addClients(['c1']);
    await story.deposit('c1', ${amount});
  },
};`;

const DROPPED = (await readSuite(findLab('lab1')))
  .filter(({ scenario }) => scenario.steps.includes('A5'))
  .map(({ id }) => id);

/** The exam suite drops the scenarios of step A5, and adds two scenarios, one of them hidden. */
const SUITES = {
  'exam/lab.ts': `export default { lab: 'lab1', withCourse: true, parts: { A: ['large', 'secret'] },
    drop: ${JSON.stringify(DROPPED)}, showsFor: { secret: 'nothing' } };`,
  'exam/scenarios/large.ts': deposit('A1', 777_777),
  'exam/scenarios/secret.ts': deposit('A2', 888_888),
  'extra/lab.ts': "export default { lab: 'lab1', parts: { A: ['small'] } };",
  'extra/scenarios/small.ts': deposit('A1', 1),
};

const corrupting = (amount) => ({
  'labs/lab1-rpc/client.ts': editSource(
    readSampleFile('labs/lab1-rpc/client.ts'),
    'return { ...args };',
    `return (args as any).amount === ${amount} ? { ...args, amount: 7 } : { ...args };`,
  ),
});

async function init(...suites) {
  const folder = Folder.create();
  const flags = suites.flatMap((suite) => ['--suites', suite]);
  await captureOutput(() => runCommand('init', [folder.top, '--labs', 'lab1', ...flags]));
  return folder;
}

test('grade, replay, hint and progress use the suite', async () => {
  const desk = Folder.create().write(SUITES);
  const student = await init(desk.path('exam'), desk.path('extra'));
  const run = (line) => type(student, ...line.split(' '));
  const ending = (code, pattern) => ({ code, out: expect.stringMatching(pattern) });

  // Each of the suite's own scenarios is worth 10 points.
  const change = 20 - (await sumPoints('lab1', ...DROPPED));
  const builtIn = findLab('lab1').parts[0].points;
  const [partA, total] = [builtIn + change, 100 + change];

  student.write(corrupting(777_777));
  const first = run('grade lab1a');
  expect(first).toEqual(ending(1, `0/10 +large[^]*RPC: ${partA - 10}/${partA}`));
  expect(first.out).toContain('has more tests: npm run grade lab1 -- --suites suites/extra');
  expect(run('replay large')).toEqual(ending(1, /✗ nothing-invented/));
  expect(run('hint large').out).toContain('about nothing-invented, step A1');
  expect(run('grade lab1a --no-suites')).toEqual(ending(0, `RPC: ${builtIn}/${builtIn}`));
  expect(run('progress').out).toMatch(new RegExp(`${partA - 10}/${total} .* A 3/4`));

  student.write(corrupting(888_888));
  expect(run('grade lab1a')).toEqual({
    code: 1,
    out: expect.not.stringMatching(/secret|888888|✓ Part A/),
  });
  expect(run('hint').out).toContain('hidden tests failed in step A2');
  expect(run('progress').out).toMatch(new RegExp(`${partA - 10}/${total} .* A ✗`));

  student.write({ 'labs/lab1-rpc/client.ts': readSampleFile('labs/lab1-rpc/client.ts') });
  expect(run('grade lab1a')).toEqual(ending(0, /Part A is complete/));
  expect(run('progress').out).toMatch(new RegExp(`${partA}/${total} .* A ✓[^]*Next: step B1`));

  // `update` creates the handout again from its packed suites.
  const updated = await init(student.path('node_modules/partial-failure/suites/exam'));
  expect(updated.read('README.md')).toContain('```\nnpm run grade lab1\n```');

  // The instructor reweights a scenario. Progress says so until the student grades again.
  const warning = 'tests or points changed: part A.';
  expect(run('progress').out).not.toContain(warning);
  desk.write({
    'exam/scenarios/large.ts': editSource(deposit('A1', 777_777), 'points: 10', 'points: 19'),
  });
  const next = await init(desk.path('exam'));
  const { out } = await student.commit().update(next.top, '--drop-suites');
  expect(out).toContain('The updated folder is FOLDER\nCommit the changes there.');
  expect(run('progress').out).toContain(warning);
  student.write({ '.grades/tests.txt': undefined }); // Earlier releases didn't write this file.
  expect(run('progress').out).toContain(warning);
  run('grade lab1a');
  expect(run('progress').out).not.toContain(warning);

  // A student's own update takes whatever the instructor has chosen.
  const plain = await init();
  expect(type(student, 'update', plain.top)).toEqual(ending(0, /drops the suite exam/));
});
