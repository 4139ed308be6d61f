import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { findSuiteTypeErrors } from '../../../cli/commands/suite.ts';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { mutantFolder, ROOT, solutionEntry } from '../../../course/paths.ts';
import { checkSuite, loadSuiteMutants } from '../../../suites/check-suite.ts';
import { loadSuite, openSuitePool } from '../../../suites/load-suite.ts';
import { writeAddOnSuite, writeStandaloneSuite } from '../../../suites/write-suite.ts';
import { LABS, type Lab } from '../../../labs/index.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';
import { editFile } from '../../../tools/edit-source.ts';

/** Extracts a guide's example files. Each code block starts with its file name. */
function readGuide(file: string): [name: string, text: string][] {
  const page = fs.readFileSync(path.join(ROOT, file), 'utf8');
  const files = page.matchAll(/^```ts\n\/\/ (\S+)\n([^]*?)^```$/gm);
  return Array.from(files, ([, name = '', text = '']) => [name, text]);
}

/** Writes a guide's example files to `folder`, and returns how many there are. */
function followGuide(page: string, folder: string): number {
  const files = readGuide(page);
  writeFiles(folder, Object.fromEntries(files));
  return files.length;
}

/** Grades each program with a suite, and returns its distinct outcomes: rule IDs or verdicts. */
async function listOutcomes(folder: string, entries: readonly string[]): Promise<string[][]> {
  const suite = await loadSuite(folder, LABS);
  const pool = openSuitePool(suite, 1);
  const outcomes: string[][] = [];
  try {
    for (const entry of entries) {
      const { rows } = await finishGrade(
        grade({ target: { lab: suite.lab }, entry, seeds: 15 }, pool),
      );
      outcomes.push([...new Set(rows.map((row) => row.failure?.violation?.rule ?? row.verdict))]);
    }
  } finally {
    pool.workers.end();
  }
  return outcomes;
}

test("the custom protocol guide's rules give the documented results", async () => {
  const folder = createTestFolder('guide-');
  const lab7 = LABS.find(({ id }) => id === 'lab7') as Lab;
  const [mine, tickets] = [path.join(folder, 'my-suite'), path.join(folder, 'tickets-suite')];
  writeStandaloneSuite(lab7, mine);
  expect(followGuide('docs/own-protocol.md', folder)).toBe(8);
  const mutant = path.join(mutantFolder(lab7), 'ballots-not-unique.ts');
  expect(await listOutcomes(mine, [solutionEntry(lab7), mutant])).toEqual([
    ['pass'],
    expect.arrayContaining(['one-value']),
  ]);
  const counter = path.join(folder, 'tickets/index.ts');
  expect(await listOutcomes(tickets, [counter])).toEqual([['unique']]);
});

test('following the guide produces a valid suite', async () => {
  const folder = createTestFolder('guide-');
  writeAddOnSuite(LABS.find(({ id }) => id === 'lab3') as Lab, folder);
  const name = 'scenarios/first-test.ts';
  const written = [name, fs.readFileSync(path.join(folder, name), 'utf8')];
  expect(readGuide('docs/instructors/suites.md')[0]).toEqual(written);
  expect(readGuide('README.md')).toEqual([written]);
  expect(followGuide('docs/instructors/suites.md', folder)).toBe(4);
  expect(await findSuiteTypeErrors(folder)).toEqual([]);
  editFile(path.join(folder, 'lab.ts'), 'parts:', 'seeds: { story: 1 }, parts:');
  const suite = await loadSuite(folder, LABS);
  const { scenarios, survivors, errors, warnings } = await checkSuite(
    suite,
    await loadSuiteMutants(suite),
  );
  expect([...survivors, ...errors, ...warnings]).toEqual([]);
  expect(
    scenarios.map(({ id, problem, rejected, kills }) => [id, problem, rejected, kills]),
  ).toEqual([['first-test', undefined, [], ['one-copy-is-enough']]]);
});
