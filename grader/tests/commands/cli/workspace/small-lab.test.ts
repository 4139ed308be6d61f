/** Follows the manual's steps for adding a minimal lab. */
import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { installPackages } from '../../../../course/install/install-packages.mjs';
import { ROOT } from '../../../../course/paths.ts';
import { findChromium } from '../../../../tools/browser/chromium.ts';
import { openGradingPage } from '../../../../tools/browser/grading-page.ts';
import { reportMissingTool } from '../../../support/missing-tool.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';
import { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { addLab, editFile, editSolution, gradeEdited, PROGRAM, TESTS } from './added-lab.ts';
import { installHandout } from './own-course.ts';

const PAGE = 'labs/lab8-commit/README.md';
const PICTURE = 'solutions/lab8-commit/img/phases.png';
const top = createSharedFolder('small-lab-');
const ALWAYS_ABORTS = ['votes.every(Boolean)', 'false'] as const;
const chromium = findChromium();
if (!chromium) reportMissingTool("The tests of an added lab's editor", 'there is no Chromium');
let course: Folder;

beforeAll(() => {
  course = addLab(top, 'grader/labs/small-lab.patch');
});

test.each([
  ['grade lab8', 'Not started'],
  ['check mutants', '✓ mutants'],
  ['check scenarios', '✓ scenarios'],
  ['check rules', '✓ rules'],
  ['check imports', '✓ imports'],
  ['play lab8', 'lab8 has no plays'],
  ['fix lab8', 'lab8 has no puzzles'],
  ['open lab8', 'lab8 has no open tests'],
  ['suite new lab8 ../suite', 'has lab.ts, scenarios/8a-votes.ts'],
])('%s prints "%s"', (line, text) => {
  expect(type(course, ...line.split(' ')).out).toContain(text);
});

test('it type-checks', () => {
  const include = [TESTS, 'labs/lab8-commit', 'solutions/lab8-commit'];
  course.write({ 'lab8.json': JSON.stringify({ extends: './tsconfig.json', include }) });
  const args = [path.join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', 'lab8.json'];
  const checked = spawnSync(process.execPath, args, { cwd: course.top, encoding: 'utf8' });
  expect(checked).toMatchObject({ status: 0, stdout: '' });
});

test('the solution earns everything, and the skeleton nothing', { tags: ['gate'] }, () => {
  expect(type(course, 'grade', 'lab8', '--solution').out).toContain('Two-phase commit: 100/100');
  const { code, out } = type(course, 'grade', 'lab8', '--json');
  expect([code, /"score": ?(\d+)/.exec(out)?.[1]]).toEqual([1, '0']);
});

test.each([
  ['both participants vote yes', ...ALWAYS_ABORTS, '60'],
  ['same-outcome', /env.disk.save.*/, '', '70'],
  ['returns-in-time', 'await env.sleep(50)', 'await env.sleep(answer === null ? 50 : 1e6)', '70'],
])('a bug loses points, and the report says "%s"', (text, from, to, score) => {
  const graded = gradeEdited(course, from, to);
  expect(graded).toEqual({ code: 1, score, out: expect.stringContaining(text) });
});

/** Makes the example's scenario use `node:assert` instead of `expect`. */
function useNodeAssert(): void {
  const check = "assert.equal(await story.call('p1', 'outcome'), objector ? 'abort' : 'commit');";
  const edited = `import assert from 'node:assert/strict';$1${check}`;
  editFile(course, `${TESTS}/scenarios/8a-votes.ts`, /^import \{ expect.*([^]*)expect\(.*/, edited);
}

test('node:assert costs points too, also if a suite includes the scenario', () => {
  useNodeAssert();
  const manifest = "export default { lab: 'lab8', withCourse: true };";
  const suite = new Folder(path.join(top, 'points')).write({ 'lab.ts': manifest });
  expect(gradeEdited(course, ...ALWAYS_ABORTS)).toMatchObject({ code: 1, score: '60' });
  const { code, out } = type(course, 'grade', 'lab8', '--suites', suite.top);
  expect([code, out]).toEqual([1, expect.stringContaining('60/100')]);
});

test.each([
  ['lab.ts', 'points:', 'point:', 'parts[0].point: there is no such field'],
  ['story/index.ts', '(5000)', "(5000, { from: 'a2' })", 'from: the rule returns-in-time starts'],
  ['story/index.ts', '(5000)', '()', 'TypeError: checkDeadline needs a time'],
  ['scenarios/8a-lossy.ts', 'witnesses:', 'witness:', 'line 8: witness: there is no such field'],
  ['scenarios/8a-lossy.ts', 'points: 30,', '', 'points: this field is missing'],
  ['scenarios/8a-lossy.ts', "'A2'", "'A3'", 'line 5: steps[0]: expected one of A1, A2'],
])(
  'a mistake in %s, where %s is %s, gets an error that names the field',
  (file, from, to, text) => {
    editFile(course, `${TESTS}/${file}`, from, to);
    const { code, out } = type(course, 'grade', 'lab8', '--solution', '--jobs', '1');
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`${TESTS}/${file}: ${text}`);
    expect(out).not.toContain('not your fault');
    expect(code).toBe(2);
  },
);

test('a syntax error in the manifest gets its line, and no stack trace', () => {
  editFile(course, `${TESTS}/lab.ts`, 'points:', 'points::');
  const { code, out } = type(course, 'grade', 'lab8', '--solution', '--jobs', '1');
  expect(out).toMatch(/lab\.ts:\d+:\d+: ERROR: Unexpected ":"/);
  expect(out).not.toMatch(/^ +at /m);
  expect(code).toBe(2);
});

test.runIf(chromium).each(['expect', 'node:assert'])(
  'the editor grades it, with %s',
  async (name) => {
    if (name === 'node:assert') useNodeAssert();
    const packages = path.join(ROOT, 'grader/site/editor');
    await installPackages(packages);
    const script = `
    import { buildGraderFiles } from './grader/site/editor/grading/build/grader-files.ts';
    import { LABS } from './grader/labs/index.ts';
    const files = await buildGraderFiles(LABS.slice(-1), ${JSON.stringify(packages)});
    console.log(JSON.stringify([...files]));`;
    const args = ['--import', 'tsx', '--input-type', 'module', '--eval', script];
    const built = execFileSync(process.execPath, args, { cwd: course.top, maxBuffer: Infinity });
    const page = await openGradingPage(chromium, new Map(JSON.parse(String(built))));
    onTestFinished(() => page.close());

    const listVerdicts = async (from: string, to: string) => {
      const files = { [PROGRAM]: editSolution(course, from, to) };
      return (await page.grade('lab8', { files })).grade.rows.map(({ verdict }) => verdict);
    };
    expect(await listVerdicts('', '')).toEqual(['pass', 'pass', 'pass']);
    expect(await listVerdicts(...ALWAYS_ABORTS)).toEqual(['fail', 'pass', 'pass']);
  },
);

test('its handout finds a bug, gives a hint, reveals the solution and builds a site', async () => {
  const handout = new Folder(path.join(top, 'handout'));
  writeFiles(course.top, { [PICTURE]: Buffer.from([0xff, 0]) });
  const scenario = 'grader/labs/lab8-commit/scenarios/8a-restart.ts';
  course.write({
    [PAGE]: `${course.read(PAGE)}\n[The phases](../../${PICTURE})\n`,
    'grader/labs/lab8-commit/scenarios/cases.json': '[]',
    [scenario]: `import './cases.json' with { type: 'json' };\n${course.read(scenario)}`,
  });
  editFile(course, `${TESTS}/lab.ts`, 'parts:', 'releasesSolution: true, $&');
  expect(type(course, 'init', handout.top, '--labs', 'lab8').code).toBe(0);
  const installed = await installHandout(handout);
  handout.write({ [PROGRAM]: editSolution(course, ...ALWAYS_ABORTS) });
  expect(type(installed, 'grade', 'lab8').out).toContain('both participants vote yes');
  handout.write({ [PROGRAM]: editSolution(course, /env.disk.save.*/, '') });
  expect(type(installed, 'grade', 'lab8').out).toContain('same-outcome');
  expect(type(installed, 'hint', 'lab8').out).toContain('Hint 1 of');
  expect(type(installed, 'solution', 'lab8').out).toMatch(/is in solutions\/lab8-commit.\n$/);
  expect([...fs.readFileSync(handout.path(PICTURE))]).toEqual([0xff, 0]);
  const { out } = type(installed, 'notes', '--out', handout.path('site'));
  expect(out).not.toContain('Left out');
  expect(handout.read('site/lab8-rules.html'), out).toContain('same-outcome');
});
