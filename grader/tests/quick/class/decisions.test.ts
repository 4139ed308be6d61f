import fs from 'node:fs';
import { expect, test } from 'vitest';
import {
  CLIENT,
  makeFolder,
  NAMESAKES,
  PEOPLE,
  ROSTERS,
  runClass,
  within,
  work,
  writeFiles,
  zip,
} from '../../support/class/try-class.ts';

const FILES = { 'Ilka Brandvold.zip': work(7), 'team.zip': work(8), 'test.zip': work(9) };
const start = (decisions?: string) =>
  makeFolder({
    'roster.csv': ROSTERS.plain([...NAMESAKES, ...PEOPLE.slice(1)]),
    ...within('in', FILES),
    ...(decisions && { 'grades.decisions.csv': decisions }),
  });

test('unmatched submissions go in the decisions file, and the answers are applied', async () => {
  const top = start();
  const first = await runClass(top);
  expect([first.code, first.scores]).toEqual([1, ['', '', '', '', '8', '9']]);
  const answers = fs
    .readFileSync(`${top}/grades.decisions.csv`, 'utf8')
    .replace('Ilka Brandvold,', '$&ibrand2')
    .replace('team,', '$&oquen + Tova Marsk')
    .replace('test,', '$&-');
  writeFiles(top, { 'grades.decisions.csv': answers, 'in/zed.zip': work(5) });
  const second = await runClass(top);
  expect([second.code, second.scores]).toEqual([0, ['', '7', '8', '8', '5']]);
  expect(fs.readFileSync(`${top}/grades.decisions.csv`, 'utf8')).toBe(
    `${answers}zed,,Not on the roster.,,,,\r\n`,
  );
});

test('two archives with the same base name are graded separately', async () => {
  const decisions = 'submission,students\nada.zip,bo\nada.tar,cy\n';
  const top = makeFolder({
    'in/ada.zip': work(7),
    'in/ada.tar': work(8),
    'grades.decisions.csv': decisions,
  });
  expect((await runClass(top)).rows.map(String)).toEqual(['bo,7,', 'cy,8,']);
});

test('a decision can exclude one of two programs, and an unused decision is reported', async () => {
  const top = makeFolder({
    'in/ada.zip': zip({ [`a/${CLIENT}`]: '1', [`b/${CLIENT}`]: '7' }),
    'grades.decisions.csv': 'submission;students\nada.zip/a;-\nada;ada + bo\nadda;ada\n',
  });
  const { rows, said } = await runClass(top);
  expect(rows.map(String)).toEqual(['ada,7,', 'bo,7,']);
  expect(said).toMatch(/nothing in the download:\n {2}Line 4 of .*: "adda"/);
});

test.each([
  ['submission,students\nteam,oquen + nobody\n', /Line 2 of .*"nobody" doesn't match exactly one/],
  ['submission,students\nteam,Ilka Brandvold\n', /"Ilka Brandvold" doesn't match exactly one/],
  ['submission,students\nteam,oquen\nteam,tmarsk\n', /Line 3 .* an earlier decision/],
  ['team,oquen\n', /must begin with this line/],
])('an invalid file stops the run, and is left unchanged: %#', async (text, sentence) => {
  const top = start(text);
  await expect(runClass(top)).rejects.toThrow(sentence);
  expect(fs.readFileSync(`${top}/grades.decisions.csv`, 'utf8')).toBe(text);
});
