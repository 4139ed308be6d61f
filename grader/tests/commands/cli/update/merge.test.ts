/** An update merges edited pages and package.json, but never code or a conflict. */
import { expect, test } from 'vitest';
import { CHECKSUMS_FILE } from '../../../../engine/parent/submission/provided-files.ts';
import { CLIENT, createCourse, Folder, GRADER, withSkeleton, type Texts } from './folders.ts';

const PAGE = 'labs/lab1-rpc/README.md';
const ADDED_LAB = { 'grader/labs/lab8-commit/lab.ts': '' };

/** Returns a text with four paragraphs, of which those in `edited` are in capitals. */
const writeText = (edited = ''): string =>
  'a\n\nb\n\nc\n\nd\n'.replaceAll(/\w/g, (line) =>
    edited.includes(line) ? line.toUpperCase() : line,
  );

const withManifest = (fields: object): Texts => ({
  'package.json': JSON.stringify(
    { version: '1.9.0', name: 'partial-failure', imports: {}, dependencies: {}, ...fields },
    undefined,
    2,
  ),
});

/** Returns a clone that has `before`, of a course that has moved on to `after`. */
function cloneBehind(before: Texts, after: Texts): Folder {
  const course = createCourse().commit(before);
  const clone = course.clone();
  course.commit(after);
  return clone;
}

test.each([PAGE, CHECKSUMS_FILE])('merges and commits %s', async (file) => {
  const clone = cloneBehind({ [file]: writeText() }, { [file]: writeText('d') });
  const { out } = await clone.commit({ [file]: writeText('a') }).update('origin');
  expect(out).toContain(`${file} now has both your edits and the course's changes.`);
  expect(out).toContain('0 files replaced, 1 merged, 0 added');
  expect([clone.read(file), clone.git('status', '--porcelain')]).toEqual([writeText('ad'), '']);
});

test('keeps committed, staged and unstaged edits apart', async () => {
  const clone = cloneBehind({ [PAGE]: writeText() }, { [PAGE]: writeText('d') });
  clone
    .commit({ [PAGE]: writeText('a') })
    .write({ [PAGE]: writeText('ab') })
    .git('add', PAGE);
  await clone.write({ [PAGE]: writeText('abc') }).update('origin');
  const inGit = ['HEAD', ''].map((place) => `${clone.git('show', `${place}:${PAGE}`)}\n`);
  expect([...inGit, clone.read(PAGE)]).toEqual(['ad', 'abd', 'abcd'].map(writeText));
});

test('merges into a download, and keeps its Windows line endings', async () => {
  const course = createCourse().commit({ [PAGE]: writeText(), [GRADER]: 'old' });
  const edited = { [PAGE]: writeText('a').replaceAll('\n', '\r\n') };
  const download = Folder.create().write({ ...course.readAll(), ...edited });
  await download.update(course.commit({ [PAGE]: writeText('d') }).top);
  expect(download.read(PAGE)).toBe(writeText('ad').replaceAll('\n', '\r\n'));
});

test('leaves a conflicting page and all code as they are', async () => {
  const helper = 'labs/lab1-rpc/helper.ts';
  const withText = (text: string): Texts => ({
    ...withSkeleton(CLIENT, text),
    [helper]: text,
    [PAGE]: text,
  });
  const clone = cloneBehind(withText(writeText()), withText(writeText('d')));
  clone.git('remote', 'rename', 'origin', 'course');
  const edits = { [CLIENT]: writeText('a'), [helper]: writeText('a'), [PAGE]: 'Mine\n' };
  clone.write(edits).git('commit', '--all', '--message=Work', '--author=Ada <ada@example.org>');
  expect((await clone.update('course')).out).toContain(`${PAGE} stays as you wrote it. The new`);
  expect(clone.readAll()).toMatchObject(edits);
  expect(clone.git('status', '--porcelain')).toBe('');
});

test("keeps an added lab's import in a new version", async () => {
  const imports = { '#lab8': './labs/lab8-commit/index.ts' };
  const clone = cloneBehind(withManifest({}), withManifest({ version: '1.9.1' }));
  await clone.commit(withManifest({ imports })).update('origin');
  expect(clone.readAll()).toMatchObject(withManifest({ version: '1.9.1', imports }));
});

test("stops at a dependency that the new lock file wouldn't have", async () => {
  const clone = cloneBehind(withManifest({}), withManifest({ version: '1.9.1' }));
  const edits = withManifest({ dependencies: { mine: '1.0.0' } });
  expect((await clone.commit(edits).update('origin')).code).toBe(2);
  expect(clone.readAll()).toMatchObject(edits);
});

test('gives advice that keeps an added lab, and warns if it is overwritten anyway', async () => {
  const list = 'grader/labs/index.ts';
  const clone = cloneBehind({ [list]: writeText() }, { [list]: writeText('d') });
  const { out } = await clone.commit({ ...ADDED_LAB, [list]: writeText('a') }).update('origin');
  expect(out).not.toContain('--overwrite');
  const forced = await clone.copy().update('origin', '--overwrite');
  expect(forced.out).toMatch(/lab8-commit may not work[^]*Scores can change/);
  clone.git('merge', /git merge (\w+)/.exec(out)?.[1] ?? '');
  expect(clone.read(list)).toBe(writeText('ad'));
});

test("says how an instructor's edited skeleton stops blocking updates", async () => {
  const { out } = await cloneBehind({ [PAGE]: '' }, { [CLIENT]: '// CS 451\n' }).update('origin');
  expect(out).toMatch(/client.ts has been edited[^]*check originals -- --fix labs\S+client.ts/);
});
