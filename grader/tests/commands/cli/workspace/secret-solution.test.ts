/** An added lab's solution stays out of handouts and sites until its author releases it. */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { addLab, editFile, editSolution, PROGRAM, TESTS } from './added-lab.ts';
import { listFiles } from './list-files.ts';
import { buildPages, installHandout } from './own-course.ts';

const top = createSharedFolder('secret-solution-');
const SOLUTION = 'solutions/lab8-commit/two-phase.ts';
const MUTANT = `${TESTS}/mutants/hasty.ts`;
const PAGE = 'labs/lab8-commit/README.md';
/** Survives minifying, and is in each file that gives the solution away. */
const MARKER = 'Xyzzyplugh';
const NEEDED = 'The solution of lab8 is included, because its plays run it.';
const PLAY = `import { createPlay } from '#kit';
  export const plays = [createPlay({
    id: 'agree', step: 'A1', opening: '', question: '', choices: ['yes', 'no'], correct: 'yes',
    answer: '', isDecisive: ({ type }) => type === 'return',
    async run(story) {
      story.startNodes(['tc', 'p1'], { coordinator: 'tc', participants: ['p1'], vote: true });
      await story.call('p1', 'outcome');
    },
  })];`;
let course: Folder;

beforeAll(() => {
  course = addLab(top, 'grader/labs/small-lab.patch');
  course.write({
    [SOLUTION]: course.read(SOLUTION).replace('async outcome() {', `$& console.log('${MARKER}');`),
    [MUTANT]: `export const name = '${MARKER}';\n`,
    'solutions/lab8-commit/DEBRIEF.md': `# Lab 8, debrief\n\n${MARKER} [Slides](slides.txt)\n`,
    'solutions/lab8-commit/slides.txt': MARKER,
    [PAGE]:
      `${course.read(PAGE)}\n[Ours](../../${SOLUTION}), [a bug](../../${MUTANT}).\n\n` +
      `\`\`\`ts file=${SOLUTION}\n${MARKER}\n\`\`\`\n`,
  });
});

/** Lists the files in a folder that have the marker, even if they are compressed. */
const findLeaks = ({ top: folder }: Folder): string[] =>
  listFiles(folder).filter((file) => {
    const bytes = fs.readFileSync(path.join(folder, file));
    return (file.endsWith('gz') ? gunzipSync(bytes) : bytes).includes(MARKER);
  });

async function handOut(...flags: string[]) {
  const handout = Folder.create();
  const { code, out } = type(course, 'init', handout.top, ...flags);
  expect(code, out).toBe(0);
  const installed = await installHandout(handout);
  return { handout, installed, out, leaks: [...findLeaks(handout), ...findLeaks(installed)] };
}

function publish(from: Folder, ...flags: string[]) {
  const site = Folder.create();
  const { code, out } = type(from, 'notes', '--out', site.top, ...flags);
  expect(code, out).toBe(0);
  return { site, out };
}

function addPlay(): void {
  const file = 'labs/lab8-commit/play.ts';
  onTestFinished(() => void course.write({ [file]: undefined }));
  course.write({ [file]: PLAY });
}

test('a handout with our solutions lacks it, and still grades the lab', async () => {
  const { handout, installed, out, leaks } = await handOut('--labs', 'lab1,lab8');
  expect(leaks).toEqual([]);
  expect(out).toContain('The solution of lab8 is left out.');

  handout.write({ [PROGRAM]: editSolution(course, '', '') });
  expect(type(installed, 'grade', 'lab8', '--budget', '5m').out).toContain('100/100');
  expect(type(installed, 'solution', 'lab8')).toEqual({
    code: 2,
    out: expect.stringContaining('leaves out the solution of lab8'),
  });
  expect(fs.existsSync(handout.path('solutions'))).toBe(false);
  expect(type(installed, 'solution', 'lab1').code).toBe(0);
});

test("a site lacks it and the exam's answers, but the author's own preview has both", () => {
  const { site } = publish(course);
  expect(findLeaks(site)).toEqual([]);
  expect(site.read('lab8.html')).toContain('leaves out the code');
  expect(site.read('exam-answers.html')).toBeUndefined();

  const { files } = buildPages(course, { isServed: true });
  expect(files['lab8.html']).toContain(MARKER);
  expect(Object.keys(files)).toContain('exam-answers.html');
});

test('releasesSolution and --exam-answers publish them', async () => {
  editFile(course, `${TESTS}/lab.ts`, 'parts:', 'releasesSolution: true, $&');
  const { site } = publish(course, '--exam-answers');
  expect(findLeaks(site)).toContain('lab8-debrief.html');
  expect(site.read('exam-answers.html')).toContain('Answer and marking scheme');

  expect((await handOut('--labs', 'lab8')).leaks).toContain(SOLUTION);
  expect((await handOut('--labs', 'lab8', '--no-solutions')).leaks).toEqual([]);
  expect((await handOut('--labs', 'lab1')).leaks).toEqual([]);
});

test('it ships minified if a play runs it, and the commands say so', async () => {
  addPlay();
  const { installed, out, leaks } = await handOut('--labs', 'lab8');
  expect(out).toContain(NEEDED);
  expect(leaks).toEqual(['.course/course.tgz', MUTANT, SOLUTION]);
  expect(type(installed, 'play', 'lab8', '--story', 'agree').code).toBe(0);
  expect(type(installed, 'solution', 'lab8').code).toBe(2);

  const published = publish(course);
  expect(published.out).toContain(NEEDED);
  expect(findLeaks(published.site).filter((file) => !file.startsWith('assets/'))).toEqual([]);
});

test("the play of a lab that isn't handed out yet doesn't need it", async () => {
  addPlay();
  const { installed, leaks } = await handOut('--labs', 'lab1');
  expect(leaks).toEqual([]);
  expect(findLeaks(publish(installed).site)).toEqual([]);
});
