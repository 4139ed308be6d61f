/** A new class never inherits the grades of an earlier one, but a class may change. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import {
  makeFolder,
  PEOPLE,
  ROSTERS,
  runClass,
  work,
  writeFiles,
} from '../../support/class/try-class.ts';

const NEXT_TERM = { due: '2026-05-04' };

/** Grades four students. Then returns a function that grades new work by `submitter`. */
async function start(hasRoster = true) {
  const list = (logins: string) => `Login\n${logins.replaceAll(' ', '\n')}\n`;
  const files = ['ada', 'bo', 'cy', 'di'].map((login) => [`in/${login}.zip`, work(7)]);
  const top = makeFolder(Object.fromEntries(files));
  if (hasRoster) writeFiles(top, { 'roster.csv': list('ada bo cy di') });
  await runClass(top, { due: '2026-03-04', late: '0' });
  const next = (roster: string, submitters: string, flags = {}) => {
    if (hasRoster) writeFiles(top, { 'roster.csv': list(roster) });
    for (const login of submitters.split(' ')) {
      fs.mkdirSync(`${top}/next`, { recursive: true });
      fs.writeFileSync(`${top}/next/${login}.zip`, work(3));
    }
    return runClass(top, { download: 'next', ...flags });
  };
  return { next, read: () => fs.readFileSync(`${top}/grades.ledger.json`, 'utf8') };
}

test.each([
  ['bo zoe', 'zoe', {}],
  ['bo cy zoe yan xi', 'bo', {}],
  ['bo zoe', 'zoe', { labs: ['lab1a'] }],
  ['bo cy di zoe', 'zoe', NEXT_TERM],
  ['ada bo cy di', 'zoe', NEXT_TERM],
])('the roster "%s" with work by %s stops until it is confirmed', async (roster, who, flags) => {
  const { next, read } = await start();
  const ledger = read();
  for (let i = 0; i < 2; i++)
    await expect(next(roster, who, flags)).rejects.toThrow(/new class.*count for.*bo/);
  expect(read()).toBe(ledger);
  await next(roster, who, { ...flags, 'same-class': true });
  expect((await next(roster, who, flags)).code).toBe(0);
});

test('without a roster, it takes a new deadline or many new students to stop the run', async () => {
  const { next } = await start(false);
  await expect(next('', 'bo zoe', NEXT_TERM)).rejects.toThrow('may be a new class');
  expect((await next('', 'bo zoe')).code).toBe(0);
  await expect(next('', 'xi yan vi wu')).rejects.toThrow('may be a new class');
});

test.each([
  ['bo cy di zoe', 'zoe', {}],
  ['ada bo cy di zoe', 'zoe', NEXT_TERM],
  ['ada bo cy di', 'bo', NEXT_TERM],
  ['bo', 'bo', {}],
])('the roster "%s" with work by %s is the same class', async (roster, who, flags) => {
  const { next } = await start();
  expect((await next(roster, who, flags)).code).toBe(0);
});

test('a roster with nobody in common may be a second section, and is a question once', async () => {
  const { next } = await start();
  expect(await next('zoe yan', 'zoe')).toMatchObject({
    code: 1,
    said: expect.stringContaining('new class'),
  });
  expect((await next('zoe yan', 'zoe')).code).toBe(0);
});

test("the rows above Canvas's students don't count as part of the class", async () => {
  const top = makeFolder({ 'roster.csv': ROSTERS.canvas(), 'in/ibrand.zip': work(7) });
  await runClass(top, { column: 'Lab 1' });
  writeFiles(top, { 'roster.csv': ROSTERS.canvas([PEOPLE[0]]) + '"Z, Zoe",9,9,zoe,DS-01,,,' });
  await expect(runClass(top)).rejects.toThrow('lacks 2 of the previous 3');
});
