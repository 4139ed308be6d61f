import fs from 'node:fs';
import { zipSync } from 'fflate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { writeArchive } from '../../../../cli/workspace/pack-course.ts';
import { COURSE_ARCHIVE, hashFile, RECORD_FILE } from '../../../../cli/workspace/record.ts';
import { CLIENT, Folder, GRADER, SERVER, TYPES, withVersion, type Texts } from './folders.ts';
import { updateUntilKilled } from './run-killed.ts';

const NEW_LAB = 'labs/lab7-new/first.ts';
const WORK = { [CLIENT]: 'my client\n', 'labs/lab1-rpc/mine.ts': 'mine\n' };

const toBuffers = (texts: Texts): Map<string, Buffer> =>
  new Map(Object.entries(texts).map(([file, text = '']) => [file, Buffer.from(text)]));

function findKind(file: string): string {
  if ([CLIENT, SERVER, NEW_LAB].includes(file)) return 'skeleton';
  if (file === TYPES) return 'given';
  return file.startsWith('.course/') ? 'course' : 'editable';
}

/** A minimal version of the workspace that `init` creates. */
async function createHandout(
  version: string,
  more: Texts = {},
  grader = 'same',
  node?: string,
): Promise<Folder> {
  const labs = {
    [CLIENT]: `client ${version}\n`,
    [SERVER]: `server ${version}\n`,
    [TYPES]: version,
  };
  const files = toBuffers({ ...labs, 'package.json': '{}', '.gitignore': '.grades/', ...more });
  const packed = {
    ...labs,
    ...withVersion(version, node),
    [GRADER]: grader,
    'grader/start.mjs': '',
  };
  const archive = await writeArchive(toBuffers(packed));
  const folder = Folder.create().write({ [COURSE_ARCHIVE]: '' });
  for (const [file, content] of files) folder.write({ [file]: `${content}` });
  fs.writeFileSync(folder.path(COURSE_ARCHIVE), archive);
  const recorded = [...files.set(COURSE_ARCHIVE, archive)].map(([file, content]) => [
    file,
    { kind: findKind(file), sha256: hashFile(content) },
  ]);
  const choices = { suites: [], hasSolutions: true };
  const record = { format: 1, version, choices, files: Object.fromEntries(recorded) };
  return folder.write({ [RECORD_FILE]: JSON.stringify(record) });
}

const createStudent = async (): Promise<Folder> => (await createHandout('1.1.0')).write(WORK);

async function pack(handout: Folder, name: string): Promise<string> {
  const files = Object.keys(handout.readAll()).map(
    (file) => [`handout/${file}`, fs.readFileSync(handout.path(file))] as const,
  );
  const isZip = name.endsWith('.zip');
  const bytes = isZip ? zipSync(Object.fromEntries(files)) : await writeArchive(new Map(files));
  const file = Folder.create().path(name);
  fs.writeFileSync(file, bytes);
  return file;
}

test.each<[string, (handout: Folder) => string | Promise<string>]>([
  ['a folder', ({ top }) => top],
  ['a zip', (handout) => pack(handout, 'handout.zip')],
  ['a tarball', (handout) => pack(handout, 'handout.tgz')],
  ['a git URL', (handout) => `git+file://${handout.commit().top}`],
])('updating from %s adds the new lab and keeps existing work', async (_, offer) => {
  const student = await createStudent();
  const newer = await createHandout('1.2.0', { [NEW_LAB]: '' }, 'other');
  const source = await offer(newer);
  const { code, out } = await student.update(source);
  expect([code, student.readAll()]).toEqual([0, { ...newer.readAll(), ...WORK }]);
  expect(out).toContain('  -client 1.1.0\n  +client 1.2.0\n');
  expect(out).toMatch(/New lab: labs\/lab7-new\/README.md\nScores can change/);
  expect((await student.update(source)).out).toMatch(/has nothing newer\.$/);
});

const PAGE = 'labs/lab1-rpc/README.md';

async function createRelease(page: string, choices: object): Promise<Folder> {
  const handout = await createHandout('1.1.0', { [PAGE]: page });
  const record = JSON.parse(handout.read(RECORD_FILE));
  const changed = { ...record, choices: { ...record.choices, ...choices } };
  return handout.write({ [RECORD_FILE]: JSON.stringify(changed) });
}

test('a release adds the solutions or drops a suite only if asked to', async () => {
  const handout = await createRelease('Due Monday.', { suites: ['points'], hasSolutions: false });
  const next = await createRelease('Due Friday.', {});
  const before = handout.readAll();
  for (const [flags, pattern] of [
    [[], /drops the suite points[^]*--drop-suites[^]*adds the solutions[^]*--add-solutions/],
    [['--add-solutions'], /drops the suite points/],
    [['--drop-suites'], /adds the solutions/],
  ]) {
    const refused = await handout.update(next.top, ...flags);
    expect(refused).toEqual({ code: 2, out: expect.stringMatching(pattern) });
    expect(handout.readAll()).toEqual(before);
  }

  const { code, out } = await handout.update(next.top, '--add-solutions', '--drop-suites');
  expect(out).toContain(`Changed assignment: ${PAGE}`);
  expect(out).toContain('This release drops the suite points.\nThis release adds the solutions.');
  expect([code, handout.read(PAGE)]).toEqual([0, 'Due Friday.']);
});

test("a release that omits --labs doesn't add every lab", async () => {
  const handout = await createRelease('Due Monday.', { labs: ['lab1'] });
  const { code, out } = await handout.update((await createRelease('Due Friday.', {})).top);
  expect([code, out]).toEqual([2, expect.stringContaining('give init --labs lab1, followed by')]);
  const next = await createRelease('Due Friday.', { labs: ['lab1', 'lab3'], hasSolutions: false });
  expect((await handout.update(next.top)).code).toBe(0);
});

test('merges an update into a clone of a handout, even one with extra pages', async () => {
  const handout = (await createHandout('1.1.0')).commit({ 'syllabus.md': 'first' });
  const student = handout.clone().commit(WORK);
  fs.cpSync((await createHandout('1.1.1')).top, handout.top, { recursive: true });
  handout.commit({ 'syllabus.md': 'second' });
  expect((await student.update('origin')).out).toContain('Scores do not change');
  expect(student.readAll()).toEqual({ ...handout.readAll(), ...WORK });
  expect(student.git('status', '--porcelain')).toBe('');
  expect(student.git('pull', '--no-rebase')).toBe('Already up to date.');
});

test('keeps a modified package.json and says what to copy into it', async () => {
  const own = '{"dependencies": {"ms": "2.1.3"}}';
  const student = (await createStudent()).write({ 'package.json': own });
  const newer = await createHandout('1.2.0', { 'package.json': '{"imports": {}}' });
  const { code, out } = await student.update(newer.top);
  expect([code, student.read('package.json')]).toEqual([0, own]);
  expect(out).toContain('/new/package.json\n  Copy its "imports", "scripts"');
});

test('rejects handouts that are older, damaged, edited or missing a lab', async () => {
  const student = (await createHandout('1.1.0', { [NEW_LAB]: '' })).write(WORK);
  const before = student.readAll();
  const damage = async (texts: Texts): Promise<string> =>
    (await createHandout('1.2.0', { [NEW_LAB]: '' })).write(texts).top;
  const cut = await pack(await createHandout('1.2.0'), 'handout.zip');
  fs.truncateSync(cut, 500);
  const outside = { kind: 'editable', sha256: '' };
  const record = JSON.parse(student.read(RECORD_FILE) ?? '') as object;
  const cases: [source: string, sentence: RegExp][] = [
    [(await createHandout('1.0.9')).top, /has the older version 1.0.9, and you have 1.1.0/],
    [(await createHandout('1.2.0', {}, 'same', '>=100.0.0')).top, /needs Node 100.0.0 or later/],
    [Folder.create().write(withVersion('1.2.0', '>=100.0.0')).top, /needs Node 100.0.0 or later/],
    [(await createHandout('1.2.0')).top, /different handout: .* labs\/lab7-new/],
    [await damage({ [COURSE_ARCHIVE]: 'cut' }), /complete course: .course\/course.tgz differs/],
    [await damage({ [TYPES]: undefined }), /not a complete course: labs.*types.ts is missing/],
    [await damage({ [SERVER]: 'solved' }), /server.ts has been edited there/],
    [await damage({ [RECORD_FILE]: '{"format": 2}' }), /is damaged, or is too new/],
    [
      await damage({ [RECORD_FILE]: JSON.stringify({ ...record, files: { '../x': outside } }) }),
      /is damaged, or is too new/,
    ],
    [cut, /is damaged, or is not a course archive/],
    [Folder.create().top, /is not a complete course/],
  ];
  for (const [source, sentence] of cases)
    expect(await student.update(source)).toEqual({ code: 2, out: expect.stringMatching(sentence) });
  expect(student.readAll()).toEqual(before);
});

describe.skipIf(process.platform === 'win32')('a file with a colon in its name', () => {
  const slides = { 'notes/Lecture 3: Raft.pdf': 'slides' };

  test('is named if a handout has it, as a folder, an archive or a repository', async () => {
    const student = await createStudent();
    const before = student.readAll();
    const handout = (await createHandout('1.2.0', slides)).commit();
    for (const source of [handout.top, await pack(handout, 'a.zip'), `file://${handout.top}`])
      expect(await student.update(source)).toEqual({
        code: 2,
        out: expect.stringContaining('in its name: notes/Lecture 3: Raft.pdf\n'),
      });
    expect(student.readAll()).toEqual(before);
  });

  test('is named, and skipped, if it was added to a handout by hand', async () => {
    const student = await createStudent();
    const { code, out } = await student.update((await createHandout('1.2.0')).write(slides).top);
    expect([code, out]).toEqual([0, expect.stringContaining('Skipped notes/Lecture 3: Raft.pdf')]);
  });

  test("doesn't stop the update of a workspace that already has it", async () => {
    const student = (await createHandout('1.1.0', slides)).write(WORK);
    const { code, out } = await student.update((await createHandout('1.2.0')).top);
    expect([code, out]).toEqual([0, expect.stringContaining('delete or rename your copy')]);
    expect(student.readAll()).toMatchObject({ ...WORK, ...slides, [TYPES]: '1.2.0' });
  });
});

test('the next update finishes an interrupted workspace update', async () => {
  const [student, newer] = [await createStudent(), await createHandout('1.2.0')];
  expect(updateUntilKilled(student, newer.top, 8)).toBe(true);
  expect(student.read(SERVER)).toBe(newer.read(SERVER));
  expect(student.read(RECORD_FILE)).not.toBe(newer.read(RECORD_FILE));
  expect((await student.update(newer.top)).code).toBe(0);
  expect(student.readAll()).toEqual({ ...newer.readAll(), ...WORK });
});

const [TASK, OPEN_TEST] = ['labs/lab1-rpc/README.md', 'labs/lab1-rpc/a.test.ts'];

/** A handout that its instructor has edited after `init`. */
const createWeek = async (edits: Texts): Promise<Folder> =>
  (await createHandout('1.1.0', { [TASK]: 'task\n', [OPEN_TEST]: 'test\n' })).write(edits);

/** Edits a file as if the student had done so an hour after getting the handout. */
function editLater(student: Folder, file: string, text: string): void {
  student.write({ [file]: text });
  const { statSync } = fs;
  const later = (place: string, options?: fs.StatSyncOptions) => {
    const stats = statSync(place, options);
    return stats && Object.assign(stats, { ctimeMs: place === student.path(file) ? 3.6e6 : 0 });
  };
  const spy = vi.spyOn(fs, 'statSync').mockImplementation(later as never);
  onTestFinished(() => spy.mockRestore());
}

test("applies an instructor's weekly edits and keeps the student's", async () => {
  const first = { [TASK]: 'until 4 March\n', 'ERRATA.md': 'one\n', [OPEN_TEST]: undefined };
  const student = (await createWeek(first)).write(WORK);
  editLater(student, 'plan.md', 'mine\n');
  const edits = { [TASK]: 'until 11 March\n', 'ERRATA.md': 'two\n', 'plan.md': 'theirs\n' };
  const second = await createWeek({ ...edits, '.DS_Store': '', 'node_modules/a/b.js': '' });
  const source = await pack(second, 'week2.zip');
  expect((await student.update(source)).out).toMatchInlineSnapshot(`
    "plan.md stays as you wrote it. The course now has a file with this name:
      .grades/updates/TIME/new/plan.md

    Your instructor has changed labs/lab1-rpc/README.md. The previous version:
      .grades/updates/TIME/yours/labs/lab1-rpc/README.md
    Your instructor has changed ERRATA.md. The previous version:
      .grades/updates/TIME/yours/ERRATA.md
    Updated within version 1.1.0: 2 files replaced, 1 added, 0 removed.
    Scores do not change: the labs that you already had are graded as before.
    The updated folder is FOLDER"
  `);
  expect(student.readAll()).toMatchObject({ ...edits, ...WORK, 'plan.md': 'mine\n' });
  expect([student.read(OPEN_TEST), student.read('.DS_Store')]).toEqual(['test\n', undefined]);
  expect((await student.update(source)).out).toMatch(/has nothing newer\.$/);

  student.write({ [OPEN_TEST]: 'my test\n' });
  const third = await createWeek({ [TASK]: 'until 18 March\n', [OPEN_TEST]: 'stricter\n' });
  const { out } = await student.update(third.top);
  expect(out).toContain(`${OPEN_TEST} stays as you wrote it`);
  expect(out).toContain(`Your instructor has changed ${TASK}.\n`);
  expect([TASK, OPEN_TEST, 'ERRATA.md'].map((file) => student.read(file))).toEqual([
    'until 18 March\n',
    'my test\n',
    undefined,
  ]);
  expect(out).toContain('ERRATA.md was removed.');
  const fourth = await student.update((await createWeek({})).top);
  expect(fourth.out).toContain(`${TASK} no longer has your instructor's earlier edits.`);
});

const AGENTS = 'AGENTS.md';

test.each<[string, string | undefined, Texts, Texts, string | undefined]>([
  ['is added to an older workspace', undefined, {}, {}, 'new'],
  ["doesn't replace the student's own", undefined, { [AGENTS]: 'mine' }, {}, 'mine'],
  ["keeps the student's edit", 'old', { [AGENTS]: 'mine' }, { [AGENTS]: 'policy' }, 'mine'],
  ['stays deleted', 'new', { [AGENTS]: undefined }, {}, undefined],
  ['stays deleted if it has changed', 'old', { [AGENTS]: undefined }, {}, undefined],
  ["gets the instructor's edit", 'old', {}, { [AGENTS]: 'policy' }, 'policy'],
  ['is removed by the instructor', 'old', {}, { [AGENTS]: undefined }, undefined],
])('AGENTS.md %s', async (_, received, byStudent, byInstructor, expected) => {
  const student = await createHandout('1.1.0', received ? { [AGENTS]: received } : {});
  student.write(byStudent);
  if (byStudent[AGENTS]) editLater(student, AGENTS, byStudent[AGENTS]);
  const newer = (await createHandout('1.2.0', { [AGENTS]: 'new' })).write(byInstructor);
  expect([(await student.update(newer.top)).code, student.read(AGENTS)]).toEqual([0, expected]);
});

test('uses git history to attribute edits in a repository created from a template', async () => {
  const handout = (await createWeek({ [TASK]: 'until 4 March\n', 'old.md': 'old\n' })).commit();
  const student = (await createWeek({ [TASK]: 'until 4 March\n', 'old.md': 'old\n' })).commit({
    'own.md': '',
  });
  student.commit({ [OPEN_TEST]: 'my test\n' });
  handout.commit({ [TASK]: 'until 11 March\n', [OPEN_TEST]: 'stricter\n', 'old.md': undefined });
  const { out } = await student.update(`git+file://${handout.top}`);
  expect(out).toContain(`Your instructor has changed ${TASK}.\n`);
  expect([TASK, OPEN_TEST, 'old.md'].map((file) => student.read(file))).toEqual([
    'until 11 March\n',
    'my test\n',
    undefined,
  ]);
});
