import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../course/paths.ts';
import { LABS } from '../../../labs/index.ts';
import { Course } from '../../support/cli/bad-input/course.ts';
import { typeCommand } from '../../support/releases/recording.ts';
import { readSampleFile } from '../../support/sample-program.ts';

const LAB = 'labs/lab6-gossip';
const TOTAL = 100 * LABS.filter(({ elective }) => !elective).length;

const course = new Course().skipTypeCheck();
fs.cpSync(path.join(ROOT, 'labs/lab1-rpc'), course.path('labs/lab1-rpc'), { recursive: true });

const run = async (line: string): Promise<string> => (await course.run(line.split(' '))).out;

test('an elective is hidden until grading finds code in it', async () => {
  const before = await run('grade --jobs 1');
  expect(before).toMatch(new RegExp(`^Total +0/${TOTAL}$`, 'm'));
  expect(before).not.toContain('Lab 6');
  course.change(`${LAB}/gossip.ts`, /$/, '// A comment is no code.\n');
  // Editing an independent part doesn't start the elective either, if its runs still hit a todo.
  course.change('labs/lab7-project/register.ts', 'survives: []', "survives: ['loss']");
  expect(await run('grade --jobs 1')).toBe(before);
  expect(await run('progress')).not.toContain('Lab 6');
});

test("a started elective is listed and suggested, but doesn't change the total", async () => {
  for (const file of ['gossip.ts', 'merge.ts'])
    course.write(`${LAB}/${file}`, readSampleFile(`${LAB}/${file}`));
  // Drop most scenarios, to speed up grading all labs.
  const manifest = 'grader/labs/lab6-gossip/lab.ts';
  course.change(manifest, /scenarios: \[\s*('6[a-c]-[\w-]+'),[^\]]*\]/g, 'scenarios: [$1]');
  course.change(manifest, /scenarios: \['6d-few-bytes'[^\]]*\]/, "scenarios: ['6d-few-bytes']");
  course.change(manifest, "'6e-fast'", '');
  course.change(`${LAB}/gossip.ts`, 'token === null ||', 'true ||');
  const { stdout: all } = await typeCommand(course.folder, 'grade --jobs 1');
  expect(all).toMatch(/^Lab 6 .* A ✓ {2}B ✓ {2}C 0\//m);
  expect(all).toMatch(new RegExp(`^Total +0/${TOTAL} +\\+\\d+/\\d+ elective$`, 'm'));
  expect(all).toMatch(/npm run grade lab6c1\n.*\nSo far, step C1 .* 6c-/);
  expect(all).not.toContain('Part D is complete');
  expect(await run('progress')).toMatch(/^Lab 6 [^]*^Next: step \w+ .* of Lab 6/m);
});

test('the best cost is kept when a later program costs more', async () => {
  const readCosts = async (flags = ''): Promise<number[]> => {
    const out = await run(`grade 6d-few-bytes --jobs 1${flags}`);
    const cells = /^ +bytes per write +(.*)$/m.exec(out)?.[1]?.split(/ +/) ?? [];
    return cells.map((cell) => Number(cell.replace(',', '')));
  };
  const [first = 0, ...others] = await readCosts();
  expect(others).toEqual([10_000, first, first]);
  course.change(`${LAB}/gossip.ts`, /repairTime: Millis = \d+/, 'repairTime: Millis = 200');
  const [second, ...kept] = await readCosts();
  expect(second).toBeGreaterThan(first);
  expect(kept).toEqual(others);
  const record = course.read('.grades/costs.txt');
  expect(record).toBe([first, second].map((n) => `lab6 6d-few-bytes bytes=${n}\n`).join(''));
  // A run with fewer seeds may look cheaper, so its costs must not be recorded.
  await readCosts(' --seed 7');
  expect(course.read('.grades/costs.txt')).toBe(record);
});
