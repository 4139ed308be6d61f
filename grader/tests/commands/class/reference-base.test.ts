import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { buildProgramAfter } from '../../../programs/answers/answers.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { makeFolder, OLD_SALT, runClass, within } from '../../support/class/try-class.ts';

function submit(student: string, id: string, step: string) {
  const lab = findLab(id);
  const files = Object.fromEntries(buildProgramAfter(lab, step));
  return within(`in/${student}/labs/${lab.folder}`, files);
}

test('the summary, the table and the reports say who was graded on the reference', async () => {
  const top = makeFolder({
    ...submit('ada', 'lab3', 'D3'),
    ...submit('ada', 'lab4', 'A3'),
    ...submit('bob', 'lab3', 'B2'),
    ...submit('bob', 'lab4', 'A3'),
  });
  const reports = path.join(top, 'reports');
  const flags = { labs: ['lab4'], only: '4a-nobody-waits', seeds: 1, jobs: 1, reports };
  const { code, said, remarks } = await runClass(top, {
    ...flags,
    salt: OLD_SALT,
    runTasks: 'really',
  });
  expect(code).toBe(0);
  expect(said).toMatch(/Graded on the reference.*\s+· bob: Part A ran on the reference Lab 3/);
  expect(remarks).toEqual(['', '4a-nobody-waits: Part A ran on the reference Lab 3.']);
  const page = fs.readFileSync(path.join(reports, 'index.html'), 'utf8');
  expect(page.match(/ran on the reference Lab 3/g)).toHaveLength(1);
  expect(fs.readFileSync(path.join(reports, 'bob/4a-nobody-waits.txt'), 'utf8')).toMatch(
    /scores more on the reference Lab 3[^]*npm run replay 4a-nobody-waits -- --seed 1 --seed-key/,
  );
});
