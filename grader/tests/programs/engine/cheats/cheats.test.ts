import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { solutionEntry } from '../../../../engine/parent/grade.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import type { DefenceName } from './defences.ts';
import { handIn } from './hand-in.ts';
import { labIdOf, loadCheats, type Named } from './load-cheats.ts';
import { poolWithout, type WeakenedPool } from './weakened.ts';

const lab = findLab('lab1');
const { all, inbox } = await loadCheats();

const wallsOf = (one: Named): string =>
  [labIdOf(one), ...(one.declaration.behind ?? [])].join(' without ');
const walls = [...new Set(all.map(wallsOf))];

test("a submission without the given files is graded with the course's copies", async () => {
  const folder = path.join(inbox, 'without-given-files');
  fs.mkdirSync(folder);
  const entry = handIn(lab, folder);
  for (const file of lab.given) if (file !== 'index.ts') fs.rmSync(path.join(folder, file));
  const whole = await poolWithout(lab, []);
  const { row } = await whole.judge(entry, { in: '1b-lost-reply' });
  whole.end();
  expect(row.verdict).toBe('pass');
});

describe.each(walls)('a cheat is reported, scores 0, and affects no one else: %s', (wall) => {
  const [id = '', ...behind] = wall.split(' without ');
  const its = findLab(id);
  let pool: WeakenedPool;
  beforeAll(async () => {
    pool = await poolWithout(its, behind as DefenceName[], { jobs: 2 });
  });
  afterAll(() => pool.end());

  const mine = all.filter((one) => wallsOf(one) === wall);
  test.concurrent.each(mine)('$name', async ({ entry, declaration }) => {
    const { row, said } = await pool.judge(entry, declaration);
    expect(said).toContain(declaration.said);
    expect(row.score).toBe(0);
    const after = await pool.judge(solutionEntry(its), declaration);
    expect(after.row.verdict).toBe('pass');
  });
});
