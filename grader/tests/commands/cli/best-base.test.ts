/** Follows a student whose store runs on their own Raft. The tests run in order. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { findLab } from '../../../labs/run-scenario.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { readExtensibleProgram, type ProgramEdit } from '../../support/extensible-program.ts';

const course = new Course().shorten().useOneHost().skipTypeCheck();

function write(...edits: ProgramEdit[]): void {
  for (const [id, files] of Object.entries(readExtensibleProgram(...edits)))
    for (const [name, text] of Object.entries(files))
      course.write(`labs/${findLab(id).folder}/${name}`, text);
}

async function run(command: string, code: number): Promise<string> {
  const result = await course.run(command.split(' ').filter((word) => word !== '--'));
  expect(result.code, result.out).toBe(code);
  return result.out.replaceAll(/[^\S\n]+/g, ' ');
}

const findReplay = (report: string): string => /Replay:\s+npm run (.*)/.exec(report)[1];

test("the printed command replays the failure on the student's own Raft", async () => {
  write('an exception in Raft');
  const report = await run('grade 4a-asked-follower', 0);
  expect(report).toContain('Part A scores more on the reference Lab 3');
  expect(await run(findReplay(report), 1)).toContain('Not ready.');
});

test('a failure on the winning reference is saved and replayed on the reference', async () => {
  write('an exception in Raft', 'no giving up');
  const report = await run('grade lab4a3', 1);
  const [, rule] = /scores more on the reference[^]*?\n✗ (\S+) \(A3\)/.exec(report);
  const [saved] = fs.readdirSync(course.path('.grades/failures'));
  for (const word of [`.grades/failures/${saved}`, saved.replace('.json', '')])
    expect(await run(`replay ${word}`, 1)).toContain(`✗ ${rule}`);
  expect(rule).not.toBe('no-throw');
});

test("the printed command shows a store's bug that its Raft hides", async () => {
  write('no commits', 'a typo in apply');
  const report = await run('grade 4a-first-writes', 1);
  expect(report).not.toContain('TypeError');
  expect(await run(/To see it: npm run (.*)/.exec(report)[1], 1)).toContain('TypeError');
});

test("a step that fails only on another base isn't blamed on an edit", async () => {
  write('a leader hint');
  await run('grade lab4a2', 0);
  write('a leader hint', 'a lost snapshot');
  const report = await run('grade lab4a2 --base solution', 1);
  expect(report).toContain('was done before, but perhaps on different earlier labs');
  expect(report).not.toMatch(/(passed|done) earlier|your edits|last pass/);
});
