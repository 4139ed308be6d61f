import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { readTree } from '../../../tools/check/tree.ts';
import { GENERATED_FILE_TESTS } from '../../../tools/vitest/generated-file-tests.ts';
import {
  NARROWED_TESTS,
  readWithHelpers,
  selectLabTests,
  selectSnapshotTests,
} from '../../../tools/vitest/select-tests.ts';

const SNAPSHOT = ['toMatch', 'InlineSnapshot()'].join('');

const TEXTS = {
  'quick/any.test.ts': '',
  'programs/by-id.test.ts': "findLab('lab3')",
  'programs/by-scenario.test.ts': "grade('3a-minority')",
  'programs/by-helper.test.ts': "import { run } from './helper.ts';",
  'programs/helper.ts': `findLab('lab3'); ${SNAPSHOT}`,
  'programs/every-lab.test.ts': 'test.each(TESTED_LABS)',
  'programs/other-lab.test.ts': `grade('1a-first-call'); ${SNAPSHOT}`,
  'programs/by-support.test.ts': "import { run } from '../support/shared.ts';",
  'support/shared.ts': "findLab('lab3')",
  'programs/mutants/lab3.test.ts': '',
  'programs/mutants/lab4.test.ts': "findLab('lab3')",
  'programs/digests/lab4.test.ts': '',
  'programs/digests/lab6.test.ts': '',
  'commands/site/browser/editor.test.ts': "findLab('lab3')",
};
const tree = {
  files: Object.keys(TEXTS).map((file) => `grader/tests/${file}`),
  read: (file) => TEXTS[file.replace('grader/tests/', '')],
  write() {},
};
const shorten = (files) => files.map((file) => file.replaceAll(/^grader\/tests\/|\.test\.ts/g, ''));
const select = (lab) => selectLabTests(tree, [findLab(lab)]);

test('a lab selects the tests that mention it, and the digests of the labs built on it', () => {
  expect(shorten(select('lab3'))).toEqual([
    'quick/any',
    'programs/by-id',
    'programs/by-scenario',
    'programs/by-helper',
    'programs/every-lab',
    'programs/mutants/lab3',
    'programs/digests/lab4',
  ]);
  expect(shorten(select('lab1'))).toEqual([
    'quick/any',
    'programs/every-lab',
    'programs/other-lab',
    'commands/site/browser/editor',
  ]);
});

test('--update runs only the tests with a snapshot', () => {
  expect(shorten(selectSnapshotTests(tree))).toEqual(['programs/by-helper', 'programs/other-lab']);
  expect(shorten(selectSnapshotTests(tree, select('lab3')))).toEqual(['programs/by-helper']);
});

const course = readTree(ROOT);

test('each narrowed test exists', () => {
  const exists = (start) => course.files.some((file) => file.startsWith(`grader/tests/${start}`));
  expect(Object.keys(NARROWED_TESTS).filter((start) => !exists(start))).toEqual([]);
});

test('CI runs every test of a generated file early', () => {
  const tests = selectSnapshotTests(course)
    .filter((file) =>
      /\b(toMatch(File)?Snapshot|readRecorded)\(/.test(readWithHelpers(course, file)),
    )
    .map((file) => (file.includes('/digests/') ? `${path.posix.dirname(file)}/*.test.ts` : file));
  expect([...new Set(tests)]).toEqual(GENERATED_FILE_TESTS);
});
