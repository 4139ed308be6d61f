/** Ordinary changes on the platform give the right grade, and need no review. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { findSkeleton } from '../../../course/skeletons.ts';
import { LAB2, startTerm } from '../../support/class/start-term.ts';
import {
  CLIENT,
  makeFolder,
  runClass,
  work,
  writeFiles,
  zip,
} from '../../support/class/try-class.ts';

test.each([
  ['6.00', 0],
  ['0.00', 1],
])('replacing an unchanged score with %s exits with %i', async (text, code) => {
  const { lab, run } = await startTerm('Canvas');
  lab.cells['ada'] = text;
  const result = await run();
  expect([result.code, result.cells[0]]).toEqual([code, `${Number(text)},,`]);
  expect(result.said.match(/\(ada\)/g)).toHaveLength(1 + code);
});

test('a manual grade needs review once it holds back a new score', async () => {
  const { top, lab, run } = await startTerm('Canvas');
  lab.cells['ada'] = '6.00';
  const first = await run({ ...LAB2, column: 'MapReduce' });
  writeFiles(top, { 'in/ada.zip': work(8) });
  expect([first.code, (await run()).code]).toEqual([0, 1]);
});

test('after an edit has been imported, a change on the platform wins', async () => {
  const { lab, run, edit, importTable } = await startTerm('Canvas');
  edit('ada', '0');
  importTable();
  await run();
  lab.cells['ada'] = '7.00';
  // An export from before the edit looks the same, so the run asks once.
  expect(await run()).toMatchObject({
    code: 1,
    cells: ['7,,', ',,'],
    said: expect.stringContaining('replaced your edit 0'),
  });
  expect(await run()).toMatchObject({ code: 0, cells: ['7,,', ',,'] });
});

test("an untouched skeleton doesn't replace earlier work", async () => {
  const skeleton = zip({ [CLIENT]: findSkeleton(CLIENT) ?? '' });
  const { run } = await startTerm('Canvas', { 'old/ada.zip': skeleton });
  expect(await run({ download: 'old' })).toMatchObject({
    code: 0,
    cells: ['7,,', ',,'],
    said: expect.stringContaining('only the skeleton'),
  });
});

test('a student who submits only the skeleton is named, and told so', async () => {
  const top = makeFolder({ 'in/ada.zip': zip({ [CLIENT]: findSkeleton(CLIENT) ?? '' }) });
  const reports = `${top}/reports`;
  const { said } = await runClass(top, { only: '1a-first-call', runTasks: 'really', reports });
  expect(said).toMatch(/! ada: .* has only the unchanged skeleton of lab1/);
  expect(fs.readFileSync(`${reports}/ada/1a-first-call.txt`, 'utf8')).toMatch(
    /skeleton, unchanged[^]*RPC: 0\//,
  );
});

test("a Moodle worksheet's new maximum and another lab's scores aren't changes", async () => {
  const top = makeFolder({
    'in/ada.zip': work(7),
    'two/ada.zip': zip({ 'labs/lab2-mapreduce/worker.ts': '9' }),
  });
  const grade = (participant: number, maximum: number, flags = {}) => {
    const header = 'Identifier,Full name,Email address,Status,Grade,Maximum Grade';
    const row = `Participant ${participant},Ada Li,ada@example.org,No submission,,${maximum}`;
    writeFiles(top, { 'roster.csv': `${header}\n${row}\n` });
    return runClass(top, { column: 'Grade', ...flags });
  };
  await grade(1, 100);
  const quiet = { code: 0, said: expect.not.stringContaining('changed for') };
  expect(await grade(1, 7)).toMatchObject(quiet);
  expect(await grade(2, 100, LAB2)).toMatchObject(quiet);
  writeFiles(top, { 'in/ada.zip': work(8) });
  expect((await grade(1, 7)).said).toContain('7 → 8');
});
