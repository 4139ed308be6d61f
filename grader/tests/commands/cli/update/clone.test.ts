import fs from 'node:fs';
import { expect, test } from 'vitest';
import {
  CLIENT,
  createCourse,
  Folder,
  GRADER,
  releaseNext,
  SERVER,
  TYPES,
  withSkeleton,
  withVersion,
  type Texts,
} from './folders.ts';

const WORK = { [CLIENT]: 'my client\n', 'labs/lab1-rpc/mine/helper.ts': 'my helper\n' };

/** Asserts that the update fails and leaves the files and the branch unchanged. */
async function expectRefusal(student: Folder, source: string, sentence: RegExp): Promise<void> {
  const before = [student.readAll(), student.git('rev-parse', 'HEAD')];
  expect(await student.update(source)).toEqual({ code: 2, out: expect.stringMatching(sentence) });
  expect([student.readAll(), student.git('rev-parse', 'HEAD')]).toEqual(before);
}

test("a new major version points to the changelog's upgrade steps", async () => {
  const course = createCourse();
  const student = course.clone();
  course.commit(withVersion('2.0.0'));
  expect((await student.update('origin')).out).toContain('"What you must do"');
});

test('keeps an edited file, shows its skeleton diff, and updates the rest', async () => {
  const course = createCourse();
  const student = course.clone().commit(WORK);
  releaseNext(course);
  const { code, out } = await student.update('origin');
  expect(out).toMatchInlineSnapshot(`
    "labs/lab1-rpc/client.ts stays as you wrote it. Its skeleton has changed:
      @@ line 1
       // The client.
      -// Step A1 of 1.9.0.
      +// Step A1 of 1.10.0.

    Updated from 1.9.0 to 1.10.0: 8 files replaced, 2 added, 1 removed.
    New lab: labs/lab7-new/README.md
    Scores can change: the tests, or the code that runs them, are different. Grade again.
    The updated folder is FOLDER"
  `);
  expect([code, student.readAll()]).toEqual([0, { ...course.readAll(), ...WORK }]);
  expect(fs.existsSync(student.path('notes'))).toBe(false);
  expect(student.git('status', '--porcelain')).toBe('');
  expect(student.git('pull', '--no-rebase')).toBe('Already up to date.');
  expect((await student.update('origin')).out).toMatch(/^origin has nothing newer/);
});

test('preserves uncommitted and staged changes', async () => {
  const course = createCourse();
  const student = course.clone().write({ [SERVER]: 'staged\n' });
  student.git('add', SERVER);
  student.write({ ...WORK, [SERVER]: 'newer\n' });
  releaseNext(course);
  expect((await student.update('origin')).code).toBe(0);
  expect(student.readAll()).toEqual({ ...course.readAll(), ...WORK, [SERVER]: 'newer\n' });
  expect(student.git('rev-parse', 'HEAD')).toBe(course.git('rev-parse', 'HEAD'));
  expect(student.git('show', `:${SERVER}`)).toBe('staged');
  expect(student.git('status', '--porcelain')).toBe(
    ` M ${CLIENT}\nMM ${SERVER}\n?? labs/lab1-rpc/mine/`,
  );
});

test("rejects the student's own remote as a source, and can push to it afterward", async () => {
  const [course, own] = [createCourse(), Folder.create()];
  own.git('init', '--bare');
  const student = course.clone().commit(WORK);
  student.git('remote', 'set-url', 'origin', own.top);
  student.git('push', 'origin', 'main');
  releaseNext(course);
  await expectRefusal(student, 'origin', /client.ts has been edited[^]*git remote add course/);
  student.git('remote', 'add', 'course', course.top);
  expect((await student.update('course')).code).toBe(0);
  student.git('push', 'origin', 'main');
  expect(own.clone('--branch=main').readAll()).toEqual({ ...course.readAll(), ...WORK });
});

test.each<[string, (course: Folder) => Folder]>([
  ['a shallow clone', (course) => course.clone('--depth=1').commit(WORK)],
  ['a download', (course) => Folder.create().write({ ...course.readAll(), ...WORK })],
  ['a template', (course) => Folder.create().commit({ ...course.readAll(), ...WORK })],
])('updates %s twice without the course history', async (_, copy) => {
  const course = createCourse().commit({ 'notes/later.md': 'first\n' });
  const student = copy(course);
  releaseNext(course);
  expect((await student.update(course.top)).out).toContain('+// Step A1 of 1.10.0.');
  course.commit({ 'notes/later.md': 'second\n' });
  const { out } = await student.update(course.top);
  expect(out).toMatch(/^Updated within version 1.10.0: 1 file replaced.*\nScores do not change/);
  expect(student.readAll()).toEqual({ ...course.readAll(), ...WORK });
});

test('ignores line endings but keeps other edits, even to given files', async () => {
  const course = createCourse();
  const edits = {
    [TYPES]: 'my types\n',
    'notes/old/note.md': 'my remarks\n',
    'labs/lab7-new/first.ts': 'I was here first\n',
  };
  const student = course.clone().write({ ...edits, [CLIENT]: undefined });
  student.write({ [SERVER]: student.read(SERVER)?.replace('\n', '\r\n') });
  releaseNext(course);
  const { out } = await student.update('origin');
  expect(student.readAll()).toEqual({ ...course.readAll(), ...edits, [CLIENT]: undefined });
  expect(out).toMatchInlineSnapshot(`
    "labs/lab1-rpc/client.ts stays deleted. Its skeleton has changed:
      @@ line 1
       // The client.
      -// Step A1 of 1.9.0.
      +// Step A1 of 1.10.0.

    labs/lab1-rpc/types.ts stays as you wrote it.
      It is a given file, so grading ignores your version. To restore it, run:
      npm run reset -- --given

    notes/old/note.md stays as you wrote it. The course no longer has this file.

    labs/lab7-new/first.ts stays as you wrote it. The course now has a file with this name:
      .grades/updates/TIME/new/labs/lab7-new/first.ts

    Updated from 1.9.0 to 1.10.0: 7 files replaced, 1 added, 0 removed.
    Scores can change: the tests, or the code that runs them, are different. Grade again.
    The updated folder is FOLDER"
  `);
});

test('replaces an edited grader file only with --overwrite, and saves a copy', async () => {
  const course = createCourse();
  const student = course.clone().commit({ [GRADER]: 'mine\n', 'package-lock.json': 'by npm\n' });
  releaseNext(course);
  await expectRefusal(
    student,
    'origin',
    /of them:\n {2}grader\/engine\/parent\/grade.ts\nTo replace/,
  );
  expect((await student.update('origin', '--overwrite')).code).toBe(0);
  expect([student.readAll(), student.git('status', '--porcelain')]).toEqual([course.readAll(), '']);
  const [time] = fs.readdirSync(student.path('.grades/updates'));
  expect(student.read(`.grades/updates/${time}/yours/${GRADER}`)).toBe('mine\n');
});

test.each<[Texts, RegExp]>([
  [withVersion('1.8.12'), /has the older version 1.8.12, and you have 1.9.0/],
  [withVersion('1.10.0', '>=100.0.0'), /needs Node 100.0.0 or later, and this is Node \d/],
  [{ 'package.json': '{' }, /is not a complete course: the course's package.json is missing/],
  [{ 'grader/start.mjs': undefined }, /is not a complete course: grader\/start.mjs is missing/],
  [{ [SERVER]: undefined }, /is not a complete course: labs\/lab1-rpc\/server.ts is missing/],
  [{ [TYPES]: 'damaged' }, /types.ts has been edited there/],
])('rejects a course with %o', async (damage, sentence) => {
  const course = createCourse();
  const student = course.clone();
  course.commit(damage);
  await expectRefusal(student, course.top, sentence);
  expect(fs.readdirSync(student.path('.grades'))).toEqual([]);
});

test('rejects a shallow source until it has the full history', async () => {
  const course = createCourse();
  const student = course.clone().commit(WORK);
  releaseNext(course).git('clone', '--quiet', '--depth=1', `file://${course.top}`, 'shallow');
  await expectRefusal(student, course.path('shallow'), /git fetch --unshallow/);
  course.git('-C', 'shallow', 'fetch', '--quiet', '--unshallow');
  expect((await student.update(course.path('shallow'))).code).toBe(0);
});

test('reports an error for an invalid source or an unfinished merge', async () => {
  const course = createCourse();
  const student = course.clone().commit(WORK);
  await expectRefusal(student, 'nowhere', /^There is no folder or archive nowhere/);
  await expectRefusal(student, course.path('labs'), /from a git repository/);
  await expectRefusal(student, `file://${course.path('gone')}`, /^Git cannot fetch a course/);
  course.commit(withSkeleton(CLIENT, 'other\n'));
  expect(() => student.git('pull', '--no-rebase')).toThrow('Command failed');
  await expectRefusal(student, 'origin', /git merge --abort/);
  student.git('merge', '--abort');
  expect((await student.update('origin')).code).toBe(0);
  expect(student.read(CLIENT)).toBe(WORK[CLIENT]);
});

test.each<[string, string, (here: Folder) => unknown]>([
  ['code', 'labs/lab1-rpc/mine.ts', (here) => here.write({ 'labs/lab1-rpc/mine.ts': 'here\n' })],
  ['a committed note', 'mine.md', (here) => here.commit({ 'mine.md': 'here\n' })],
  [
    'an uncommitted note',
    'mine.md',
    (here) => here.commit({ 'pushed.md': '' }).write({ 'mine.md': 'here\n' }).git('push'),
  ],
])('suggests git pull when %s has changed on two machines', async (_, file, edit) => {
  const own = Folder.create();
  own.git('clone', '--bare', createCourse().commit({ [file]: 'first\n' }).top, '.');
  const here = own.clone();
  edit(here);
  own
    .clone()
    .commit({ [file]: 'there\n' })
    .git('push');
  await expectRefusal(here, 'origin', /has changed both there and here. Merge it with git pull/);
  expect(here.git('show', `origin/main:${file}`)).toBe('there');
});
