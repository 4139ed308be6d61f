/** Each row of the decisions file is applied, belongs to another lab, or needs review. */
import fs from 'node:fs';
import { expect, test } from 'vitest';
import { HEADER, LAB2, startTerm } from '../../support/class/start-term.ts';
import { work, writeFiles } from '../../support/class/try-class.ts';

test.each([
  [',ada,why,lab1,,+1', [0, 0], '8'],
  [',ada,why,Lab 1 (8801),,+1', [0, 0], '8'],
  [',ada,why,lab3b1+lab3b2,,+1', [0, 0], '7'],
  [',ada,why,MapReduce,,+1', [1, 0], '7'],
  [',ada,why,Lab 01,,+1', [1, 1], '7'],
  [',ada,why,lab9,,+1', [1, 1], '7'],
  [',ada,why,lab1a,2026-03-09', [1, 1], '7'],
  [',cy,why,lab1,,+1', [1, 0], '7'],
  ['adda.zip,-', [1, 0], '7'],
  ['bo,bo + cy', [0, 0], '7'],
])('the row %s exits with %j', async (row, codes, score) => {
  const { run, decide } = await startTerm('Canvas');
  decide(row);
  const [first, second] = [await run(), await run()];
  expect([first.code, second.code, second.cells[0]]).toEqual([...codes, `${score},,`]);
  expect(first.said.includes('Line 2')).toBe(first.code === 1 || row.startsWith('bo'));
});

test('a row for the parts that a column had before it grew needs review', async () => {
  const { run, decide } = await startTerm('Canvas', {}, { labs: ['lab1a+lab1b'] });
  decide(',ada,why,lab1a+lab1b,,+1');
  expect(await run({ labs: ['lab1a+lab1b'] })).toMatchObject({ code: 0, cells: ['8,,', ',,'] });
  expect(await run({ column: 'Lab 1' })).toMatchObject({ code: 1, cells: ['7,,', ',,'] });
});

test('an adjustment that a manual grade hides needs review, unless it came first', async () => {
  const { run, edit, decide } = await startTerm('Canvas');
  decide(',ada,why,lab1,,+1');
  await run();
  edit('ada', '6');
  const codes = [(await run()).code];
  decide(',ada,why,lab1,,+1', ',ada,another reason,lab1,,+1');
  expect([...codes, (await run()).code, (await run()).code]).toEqual([0, 1, 0]);
});

test('an extension that ends before the deadline needs review', async () => {
  const { run, decide } = await startTerm('Blackboard', {
    'bb/Lab 1_cy_attempt_2026-03-06-10-00-00_a.zip': work(4),
  });
  decide(',cy,ill,lab1,2026-02-09');
  const { code, said } = await run({ download: 'bb', due: '2026-03-04', late: '50%' });
  expect([code, said]).toEqual([1, expect.stringContaining('before the deadline')]);
});

test('an extension that a later deadline overtakes needs no review', async () => {
  const { run, decide } = await startTerm('Blackboard', {
    'bb/Lab 1_cy_attempt_2026-03-13-10-00-00_a.zip': work(4),
  });
  decide(',cy,ill,lab1,2026-03-09');
  await run({ download: 'bb', due: '2026-03-04', late: '0' });
  const { said } = await run({ download: 'bb', due: '2026-03-11', late: '0' });
  expect(said).not.toContain("wasn't applied");
});

test('a submission time that fits several attempts needs review', async () => {
  const { run, decide } = await startTerm('Canvas', {
    'first/licy_LATE_4103_901_a.zip': work(4),
    'canvas/licy_LATE_4103_902_a.zip': work(6),
  });
  await run({ download: 'first' });
  decide(',cy,by mail,lab1,,,2026-03-04 10:00');
  const { code, said } = await run({ download: 'canvas', due: '2026-03-04', late: '50%' });
  expect([code, said]).toEqual([1, expect.stringContaining('the attempt that counts')]);
});

test("a name that fits both another lab and this run's column needs review", async () => {
  const { second, run, decide } = await startTerm('Canvas');
  second.title = 'Lab 2: RPC';
  decide(',ada,why,Lab 2,,+1');
  expect(await run({ column: second.title })).toMatchObject({ code: 1, cells: [',,', '7,,'] });
});

test('a name that two columns have had applies to neither', async () => {
  const { lab, second, run, decide } = await startTerm('Canvas');
  await run({ ...LAB2, column: 'MapReduce' });
  [lab.title, second.title] = ['MapReduce', 'RPC'];
  decide(',ada,why,MapReduce,,+1');
  expect(await run()).toMatchObject({ code: 1, cells: ['7,,', '9,,'] });
});

test('a row for the column that a lab has left needs review', async () => {
  const { run, decide } = await startTerm('Canvas', {}, { column: 'MapReduce' });
  decide(',ada,why,MapReduce,,+1');
  expect(await run({ column: 'Lab 1' })).toMatchObject({ code: 1, cells: ['7,,', ',,'] });
});

test('a typed path is remembered before its file has rows, in any column order', async () => {
  const { top, run, decide } = await startTerm('Canvas', { 'term.csv': '' });
  const codes = [(await run({ decisions: `${top}/term.csv` })).code, (await run()).code];
  writeFiles(top, {
    'term.csv': 'points,note,lab,students,submission\n+2,why,lab1,ada,\n',
    'in/zed.zip': work(1),
  });
  expect([codes, await run()]).toMatchObject([[0, 0], { code: 0, cells: ['9,,', ',,'] }]);
  expect(fs.readFileSync(`${top}/term.csv`, 'utf8')).toMatch(/\n,Not on the roster\.,,,zed\r\n$/);
  decide(',ada,why,lab1,,+1');
  const review = { code: 1, said: expect.stringContaining('Move the row') };
  expect([await run(), await run()]).toMatchObject([review, review]);
});

test("a shared file's unknown column needs review only once", async () => {
  const { top, run } = await startTerm('Canvas', {
    'term.csv': `${HEADER}\n,ada,why,raft-tests,,+1`,
  });
  expect([(await run({ decisions: `${top}/term.csv` })).code, (await run()).code]).toEqual([1, 0]);
});

test.each([',ada,five more points', 'ada.zip,ada,+5 for the report'])(
  'the row %s changes no grade, and needs review once',
  async (row) => {
    const { run, decide } = await startTerm('Canvas');
    decide(row);
    const first = await run();
    expect(first.said).toContain("wasn't applied");
    expect([first.code, (await run()).code]).toEqual([1, 0]);
  },
);

test("a shared file's rows for other tables need no review", async () => {
  const { top, run } = await startTerm('Canvas');
  writeFiles(top, { 'term.csv': `${HEADER}\nadda,-\nzed,cy\n,ada,why,MapReduce,,+1` });
  expect(await run({ decisions: `${top}/term.csv` })).toMatchObject({
    code: 0,
    cells: ['7,,', ',,'],
    said: expect.stringMatching(/match nothing in the download:\s+Line 2.*"adda"/),
  });
});

test('a number or date under an unknown header needs review once', async () => {
  const { top, run } = await startTerm('Canvas');
  const codes = [];
  for (const cell of ['Kim', '2026-03-09', '2026-03-09']) {
    writeFiles(top, { 'grades.decisions.csv': `submission,students,until\nada,ada,${cell}` });
    codes.push((await run()).code);
  }
  expect(codes).toEqual([0, 1, 0]);
});

test.each([
  ['2026-03-04 10:00', '50%', 1],
  ['2026-03-05 10:00', '10%/day', 1],
  ['2026-03-05 10:00', '50%', 0],
  ['2026-03-06 10:00', '10%/day', 0],
])(
  'a submission time of %s that the platform overrides, with --late %s, exits with %i',
  async (time, late, code) => {
    const { run, decide } = await startTerm('Blackboard', {
      'bb/Lab 1_cy_attempt_2026-03-06-10-00-00_a.zip': work(4),
    });
    decide(`,cy,by mail,lab1,,,${time}`);
    const result = await run({ download: 'bb', due: '2026-03-04', late });
    expect([result.code, result.said.includes('takes priority')]).toEqual([code, code === 1]);
  },
);

test('make-up work on Canvas questions the deadline only once', async () => {
  const { run, decide } = await startTerm('Canvas');
  decide(',ada,incomplete,lab1,2026-05-20,,2026-05-18 10:00');
  const late = { due: '2026-03-04', late: '50%' };
  expect([await run(late), await run(late)]).toMatchObject([
    { code: 1 },
    { code: 0, cells: ['7,,', ',,'] },
  ]);
});

test('the rows of lab1.decisions.csv need review if the table is lab1.xls', async () => {
  const { top, run } = await startTerm('Blackboard');
  writeFiles(top, { 'lab1.decisions.csv': `${HEADER}\n,ada,why,lab1,,+1\n` });
  const grade = (table) => run({ out: `${top}/${table}`, column: 'Lab 1' });
  expect(await grade('lab1.xls')).toMatchObject({
    code: 1,
    said: expect.stringContaining('lab1.xls.decisions.csv. Move the row there.'),
  });
  // Now the file belongs to a different table.
  await grade('lab1.csv');
  expect((await grade('lab1.xls')).code).toBe(0);
});

test.each([',ada,why,lab1,,+1', ',ada,why,Lab 1,2026-03-09'])(
  'runs for a different lab mention a change to the row %s until its own lab is graded',
  async (row) => {
    const { run, decide } = await startTerm('Canvas');
    decide(row);
    const waiting = { code: 0, said: expect.stringMatching(/grade lab1 again/) };
    expect(await run({ ...LAB2, column: 'MapReduce' })).toMatchObject(waiting);
    expect(await run(LAB2)).toMatchObject(waiting);
    await run();
    expect((await run(LAB2)).said).not.toContain('grade lab1 again');
    decide();
    expect(await run(LAB2)).toMatchObject(waiting);
  },
);
