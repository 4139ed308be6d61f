/** A late penalty must never cost a student points, or stay unchanged, by accident. */
import { describe, expect, test } from 'vitest';
import {
  CanvasTerm,
  LATE,
  MAIL,
  POLICY,
  startCanvasTerm,
} from '../../support/class/canvas-term.ts';
import { CLIENT, ROSTERS, tryClass, work, writeFiles, zip } from '../../support/class/try-class.ts';

const asks = (pattern) => ({ code: 1, said: expect.stringMatching(pattern) });

describe('a second fix without a time', () => {
  test("doesn't displace the on-time attempt", async () => {
    const term = await startCanvasTerm();
    term.mail('ada', 80, LATE);
    await term.grade(MAIL);
    term.mail('ada', 30);
    expect(await term.grade(MAIL)).toEqual(asks('Ada.*The submission time is unknown'));
    term.decide(',ada,again,lab1,,,2026-10-04 10:00');
    expect([(await term.grade(MAIL)).code, term.grades]).toEqual([0, '70,30,56,']);
  });

  test("doesn't displace it if the fix is rejected either", async () => {
    const term = await startCanvasTerm();
    term.mail('ada', 80, LATE);
    await term.grade(MAIL);
    writeFiles(term.top, { 'mail/ada.zip': zip({ [CLIENT]: '9'.repeat(2_000_000) }) });
    await term.grade(MAIL);
    expect(term.grades).toBe('70,30,56,');
  });

  test("isn't ignored in favor of an earlier late attempt", async () => {
    const term = await startCanvasTerm();
    term.mail('cy', 30);
    expect(await term.grade(MAIL)).toEqual(asks('Cy.*The submission time is unknown'));
    term.decide(`cy.zip,cy,by mail,lab1,,,${LATE}`);
    expect([(await term.grade(MAIL)).code, term.grades]).toEqual([0, '70,30,24,']);
  });
});

describe("a student's own --due or --late", () => {
  test.each([
    ["the class's command", POLICY, '70 → 56'],
    ['a new penalty for the class', { late: '10%' }, '70 → 63'],
  ])("isn't replaced silently by %s", async (_, flags, loss) => {
    const term = await startCanvasTerm();
    expect((await term.grade({ student: 'cy', late: '0' })).code).toBe(0);
    expect(await term.grade(flags)).toEqual(asks(`individual --due or --late of .*Cy.*${loss}`));
    term.decide(',cy,waived,lab1,,to 70,');
    expect([(await term.grade(flags)).code, term.grades]).toEqual([0, '70,30,70,']);
  });

  test("isn't replaced silently in a folder of its own", async () => {
    const term = await startCanvasTerm();
    term.mail('bert', 70, LATE);
    await term.grade({ ...MAIL, due: '2026-10-05T23:59' });
    expect(term.grades).toBe('70,70,56,');
    expect(await term.grade({ ...MAIL, ...POLICY })).toEqual(asks('Bert.*70 → 56'));
    term.decide(',bert,ill,lab1,2026-10-05,,');
    expect([(await term.grade(MAIL)).code, term.grades]).toEqual([0, '70,70,56,']);
  });

  test.each([
    ['10%', '70,30,63,'],
    ['50%', '70,30,35,'],
  ])("isn't suspected when the whole class gets --late %s", async (late, grades) => {
    const term = await startCanvasTerm();
    expect([(await term.grade({ late })).code, term.grades]).toEqual([0, grades]);
  });
});

describe('a changed --due for a Canvas download', () => {
  const LATER = { due: '2026-10-08T23:59' };

  test('asks for a new download', async () => {
    const term = await startCanvasTerm();
    expect(await term.grade(LATER)).toEqual(asks('were late: Li, Cy[^,.]*\\. Change the deadline'));
    term.submit('cy', 70);
    expect([(await term.grade(LATER)).code, term.grades]).toEqual([0, '70,30,70,']);
  });

  test('asks about the on-time students if it is earlier', async () => {
    const term = await startCanvasTerm();
    const question = asks('were late: Li, Ada[^,.]*, Li, Bert[^,.]*\\.');
    expect(await term.grade({ due: '2026-09-30T23:59' })).toEqual(question);
  });

  test('needs no review if nobody is late any more', async () => {
    const term = await startCanvasTerm();
    term.submit('cy', 70);
    expect([(await term.grade(LATER)).code, term.grades]).toEqual([0, '70,30,70,']);
  });
});

describe('a download that has only the last attempts', () => {
  const question = asks('which was late, for Li, Cy[^,.]*\\.');

  test('needs review once if no run came at the deadline', async () => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.submit('cy', 70, 'LATE_');
    expect(await term.grade(POLICY)).toEqual(question);
    expect([(await term.grade(POLICY)).code, term.grades]).toEqual([0, '70,,56,']);

    term.mail('cy', 65);
    term.decide('cy.zip,cy,the earlier attempt,lab1,,,2026-10-01 20:00');
    expect([(await term.grade(MAIL)).code, term.grades]).toEqual([0, '70,,65,']);
  });

  test('needs review if the only earlier run came before the deadline', async () => {
    const term = new CanvasTerm();
    term.submit('ada', 10);
    term.submit('cy', 10);
    await term.grade(POLICY);
    term.submit('ada', 70);
    term.submit('cy', 70, 'LATE_');
    expect(await term.grade()).toEqual(question);
  });

  test('needs review even if the penalty is still unknown', async () => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.submit('cy', 70, 'LATE_');
    expect(await term.grade({ ...POLICY, late: '10%/day' })).toEqual(question);
    term.decide(`,cy,from Canvas,lab1,,,${LATE}`);
    expect([(await term.grade()).code, term.grades]).toEqual([0, '70,,56,']);
  });

  test('needs review if it has no on-time work', async () => {
    const term = new CanvasTerm();
    term.submit('cy', 70, 'LATE_');
    expect(await term.grade(POLICY)).toEqual(question);
  });

  test('needs review when the penalty is added later', async () => {
    const term = new CanvasTerm();
    term.submit('ada', 70);
    term.submit('cy', 70, 'LATE_');
    expect((await term.grade()).code).toBe(0);
    expect(await term.grade(POLICY)).toEqual(question);
  });

  test('needs review on Moodle too', async () => {
    const files = { 'Osric Quennell_5202_assignsubmission_file/a.zip': work(70) };
    const flags = { column: 'Grade', due: '2026-03-04T11:05', late: '20%' };
    const { code, said } = await tryClass(ROSTERS.worksheet(), files, flags);
    expect({ code, said }).toEqual(asks(/was late, for\s+Osric/));
  });
});
