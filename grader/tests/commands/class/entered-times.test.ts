/** A "handed in" row describes one version of the code, although every upload has the same name. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { restoreCommand } from '../../../cli/commands/class/restore.ts';
import { captureOutput } from '../../support/capture-output.ts';
import { HEADER } from '../../support/class/start-term.ts';
import {
  CLIENT,
  makeFolder,
  runClass,
  work,
  writeFiles,
  zip,
} from '../../support/class/try-class.ts';

const [ON_TIME, LATE, LATER] = ['03 10:00', '05 10:00', '06 10:00'];
const row = (submission: string, time: string): string => `${submission},ada,,,,,2026-03-${time}`;

/** Grades Ada's first attempt. Each day late costs 10%. */
async function start(rows: string[], first: Uint8Array = work(50)) {
  const top = makeFolder({ 'roster.csv': 'Login\nada\n' });
  async function grade(download: string, upload: Uint8Array | undefined, ...decisions: string[]) {
    if (upload) writeFiles(top, { [`${download}/ada.zip`]: upload });
    writeFiles(top, { 'grades.decisions.csv': [HEADER, ...decisions].join('\n') });
    const { code, scores, said } = await runClass(top, {
      download,
      due: '2026-03-04',
      late: '10%/day',
    });
    return { result: [code, scores[0]], names: said.match(/ada\.zip@\w+/g), said };
  }
  await grade('in', first, ...rows);
  return { top, grade };
}

const CASES = ['late', 'in'].flatMap((folder) => ['ada.zip', ''].map((name) => [folder, name]));

test.each(CASES)('%s/, row "%s": a late fix leaves the first attempt on time', async (to, name) => {
  const { grade } = await start([]);
  expect((await grade(to, work(40), row(name, LATE))).result).toEqual([0, '50']);
  expect((await grade(to, work(100), row(name, LATE))).result).toEqual([1, '50']);
  expect((await grade(to, undefined, row(name, LATE), row(name, LATER))).result).toEqual([0, '80']);
});

test.each(CASES)('%s/, row "%s": a resubmission inherits no time', async (to, name) => {
  const { grade } = await start([row(name, ON_TIME)]);
  const { result, names } = await grade(to, work(100), row(name, ON_TIME));
  expect(result).toEqual([1, '50']);
  for (const second of [name, names[0]])
    expect((await grade(to, undefined, row(name, ON_TIME), row(second, LATE))).result).toEqual([
      0,
      '90',
    ]);
});

test.each(CASES)(
  '%s/, row "%s": a row that could mean two versions is a question',
  async (to, name) => {
    const { grade } = await start([]);
    const { result, said } = await grade(to, work(100), row(name, ON_TIME));
    expect([result, (await grade(to, undefined, row(name, ON_TIME))).result]).toEqual([
      [1, '50'],
      [1, '50'],
    ]);
    const [, newer] = /could mean several attempts.* enter (\S+) \(in/.exec(said);
    expect((await grade(to, undefined, row(newer, ON_TIME))).result).toEqual([0, '100']);
  },
);

test("a row that an earlier release applied doesn't pass to a resubmission", async () => {
  const { top, grade } = await start([row('ada.zip', LATE)]);
  const file = `${top}/grades.ledger.json`;
  const ledger = JSON.parse(fs.readFileSync(file, 'utf8'));
  delete ledger.students[0].datedVersions;
  fs.writeFileSync(file, JSON.stringify(ledger));
  expect((await grade('late', work(100), row('ada.zip', LATE))).result).toEqual([1, '45']);
});

test('code that was on time stays on time when the same code arrives late', async () => {
  const { grade } = await start([]);
  const { result, names } = await grade('late', work(50), row('ada.zip', LATE));
  expect([result, (await grade('in', undefined, row('ada.zip', LATE))).result]).toEqual([
    [1, '50'],
    [1, '50'],
  ]);
  expect((await grade('late', undefined)).result).toEqual([0, '50']);
  expect((await grade('late', undefined, row(names[0], LATE))).result).toEqual([0, '45']);
});

test("a rejected upload's time doesn't pass to the upload that replaces it", async () => {
  const { grade } = await start([row('', ON_TIME)], zip({ [CLIENT]: 'x'.repeat(2e6) }));
  expect((await grade('in', work(100), row('', ON_TIME))).result[0]).toBe(1);
});

test('a corrected time applies to the same version, and a moved download keeps it', async () => {
  const { top, grade } = await start([]);
  await grade('late', work(100), row('ada.zip', LATER));
  expect((await grade('late', undefined, row('ada.zip', LATE))).result).toEqual([0, '90']);
  fs.renameSync(`${top}/late`, `${top}/mail`);
  expect((await grade('mail', undefined, row('ada.zip', LATE))).result).toEqual([0, '90']);
});

test("a row for a download that is still to come doesn't make the first attempt late", async () => {
  const { top, grade } = await start([]);
  writeFiles(top, { 'roster.csv': 'Login\nada\nbo\n', 'other/bo.zip': work(1) });
  expect((await grade('other', undefined, row('', LATE))).result).toEqual([1, '50']);
  expect((await grade('late', work(100), row('', LATE))).result).toEqual([0, '90']);
});

test("a row for an undone attempt doesn't pass to the first attempt", async () => {
  const { top, grade } = await start([]);
  await grade('late', work(100), row('ada.zip', LATE));
  await captureOutput(() => restoreCommand([`${top}/grades.before.csv`]));
  expect((await grade('in', undefined, row('ada.zip', LATE))).result).toEqual([0, '50']);
  expect((await grade('late', undefined, row('ada.zip', LATE))).result).toEqual([0, '90']);
});

test.each(['ada.zip', ''])('row "%s": making on-time work late needs review once', async (name) => {
  const { top, grade } = await start([]);
  const { result, said } = await grade('in', undefined, row(name, LATE));
  expect(result).toEqual([1, '45']);
  expect(said).toContain('which counted as on time');
  expect((await grade('in', undefined, row(name, LATE))).result).toEqual([0, '45']);

  // The row was meant for a late fix, so do what the question says.
  await captureOutput(() => restoreCommand([`${top}/grades.before.csv`]));
  expect((await grade('late', work(40), row(name, LATE))).result).toEqual([0, '50']);
  expect((await grade('in', undefined, row(name, LATE))).result).toEqual([0, '50']);
});
