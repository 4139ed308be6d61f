import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { makeFolder, runClass, within, zip } from '../../support/class/try-class.ts';
import { readSampleFile } from '../../support/sample-program.ts';

const CLIENT = readSampleFile('labs/lab1-rpc/client.ts');

/** A correct client with three quirks: UTF-16, a mangled file name, and a JavaScript helper. */
const FILES = {
  'Client (1).ts': Buffer.from(`\uFEFF${CLIENT}export { FIRST } from './waits';`, 'utf16le'),
  'waits.js': 'export const FIRST = 50;',
};

function grade(top: string, entry: string) {
  const output = path.join(top, 'report.json');
  fs.rmSync(output, { force: true });
  const flags = [
    '--seeds',
    '1',
    '--jobs',
    '1',
    '--entry',
    path.join(top, entry),
    '--output',
    output,
  ];
  const { status } = spawnSync(
    process.execPath,
    ['grader/start.mjs', 'grade', '1a-first-call', ...flags],
    {
      cwd: ROOT,
    },
  );
  const report: unknown = fs.existsSync(output) && JSON.parse(fs.readFileSync(output, 'utf8'));
  return { status, report };
}

test('npm run class and every form of --entry give the same files the same score', async () => {
  const top = makeFolder({
    ...within('in/ada/my/work', FILES),
    'in/bert.zip': zip(within('bert/lab1-rpc', FILES)),
  });
  const { scores } = await runClass(top, { only: '1a-first-call', seeds: 1, runTasks: 'really' });
  expect(scores).toEqual(['3', '3']);
  const remarks = expect.arrayContaining([expect.stringContaining('was graded as client.ts')]);
  for (const entry of ['in/ada', 'in/ada/my/work/index.ts', 'in/bert.zip'])
    expect(grade(top, entry), entry).toMatchObject({ status: 0, report: { score: 3, remarks } });
});

test('an invalid submission produces an error report, but a mistyped path produces none', () => {
  const top = makeFolder({ 'ada/essay.txt': 'It was late.' });
  expect(grade(top, 'ada')).toMatchObject({
    status: 2,
    report: { score: 0, errors: [expect.stringContaining('is not a submission for lab1')] },
  });
  expect(grade(top, 'adda/index.ts')).toEqual({ status: 2, report: false });
  expect(grade(top, 'adda')).toEqual({ status: 2, report: false });
});
