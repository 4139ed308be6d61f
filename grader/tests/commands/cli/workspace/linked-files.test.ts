/** An instructor's pages and attachments reach a handout and its site, and nothing private does. */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { SOURCES_FILE } from '../../../../course/install/places.mjs';
import { listCourseTree } from '../../../../publish/course-tree.ts';
import { encodePath } from '../../../../publish/link-target.ts';
import { isSpoiler } from '../../../../publish/spoilers.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';
import { CLIENT, Folder, type Texts } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { listFiles } from './list-files.ts';
import { buildPages, createOwnCourse, installHandout, type Site } from './own-course.ts';

const PAGE = 'labs/lab1-rpc/README.md';
const NOTE = 'notes/04-messages-and-rpc.md';
const ATTACHMENTS = [
  'labs/lab1-rpc/img/board.png',
  'notes/img/board.png',
  'notes/img-board.png',
  'notes/[old] run.log',
  'notes/Übung #1 (50%).csv',
  'slides/week1.pdf',
];
const SECRET = '// Nobody may read this line.\n';
const PRIVATE = [
  'solutions/lab1-rpc/client.ts',
  'solutions/lab1-rpc/answer.png',
  'grader/labs/lab1-rpc/alternates/one-at-a-time/index.ts',
  'notes/exam/lab.ts',
  'notes/exam/scenarios/first.ts',
  'labs/lab1-rpc/helper.ts',
  'submissions/ada.zip',
  '../outside.txt',
];
/** Each of these looks private, but a link decides. */
const LOOKALIKES = {
  'notes/assessment.csv': 'Name,Due,Marks\nRPC,Feb 7,20\n',
  'week1/demo.zip': Buffer.from(zipSync({ 'server.ts': Buffer.from('// A demo.') })),
  'lectures/server.ts': '// A demo.\n',
  'lectures/week2.pdf': '%PDF',
};
const BAD_NAME = 'notes/Lecture 3: Raft.pdf';
/** Windows can't create such a file. */
const BAD_NAMES = process.platform === 'win32' ? [] : [BAD_NAME];

/** A chain of links, each written differently, from the assignment to its last file. */
const CHAIN = {
  'docs/syllabus.md': '# Syllabus\n\nRead the zebra. [Next][a]\n\n[a]: <../week 1/plan.md#top>\n',
  'week 1/plan.md': '<a href="../grader/tips.md">Next</a> <!-- [No](../notes/draft.md) -->\n',
  'grader/tips.md': '![Last](/docs/img/last.png) `[No](../notes/draft.md)` [All](../docs/)\n',
  'docs/img/last.png': 'The last file.',
};
/** Code that uses other files in each way, and those files. */
const USER = 'grader/labs/lab1-rpc/story/tables.ts';
const USING = `import fs from 'node:fs';
import '#course/labs/shared/first.ts';
// import './draft.json';
export const load = (name: string) => [
  import(\`./cases/\${name}.json\`),
  fs.readFileSync(new URL('../words.txt', import.meta.url)),
  fs.readdirSync(path.join(import.meta.dirname, 'texts')),
];`;
const USED = {
  'labs/shared/first.ts': "export const more = () => import('./second');",
  'labs/lab1-rpc/points.ts': 'export const points = 10;',
  'labs/shared/second.ts':
    "import '../lab1-rpc/points.ts'; import '../../notes/table.json' with { type: 'json' };",
  'notes/table.json': '[]',
  'grader/labs/lab1-rpc/story/cases/one.json': '[]',
  'grader/labs/lab1-rpc/story/texts/a.txt': 'A text.',
  'grader/labs/lab1-rpc/words.txt': 'Words.',
};
/** No published page links to these, though some pages that aren't published do. */
const UNLINKED_NAMES = ['draft.md', 'draft.json', 'grades.csv', 'quiz.txt'];
const UNLINKED = [
  'labs/lab1-rpc/marking.csv',
  'labs/lab1-rpc/our-answer.ts',
  'labs/lab1-rpc/ta-client.ts',
  'labs/lab1-rpc/old-demo.ts',
  'notes/answers.ts',
  'grader/make-exam.ts',
  'notes/32-hidden.md',
];

const PLAY = 'labs/lab1-rpc/play.ts';
/** The assignment links to the first, which imports the second. A play imports the third. */
const LAB_CODE = {
  'labs/lab1-rpc/example.ts': "import './example-words.ts';\n",
  'labs/lab1-rpc/example-words.ts': 'export const words = 1;\n',
  'labs/lab1-rpc/demo-words.ts': 'export const words = 2;\n',
};

const top = createSharedFolder('linked-files-');
const handout = new Folder(path.join(top, 'handout'));
const sites: Record<string, Site> = {};
let installed: Folder;
let course: Folder;
let addedAtFirst: string[];
let printed: string;
const handedOut: Record<string, Texts> = {};

const createBytes = (file: string): Buffer => Buffer.from(`\xFF\xD8\0\r\n${file}`, 'latin1');
const append = (folder: Folder, file: string, text: string): Folder =>
  folder.write({ [file]: (folder.read(file) ?? '') + text });
const formatLinks = (up: string, files: readonly string[]): string =>
  files.map((file) => `\n[A link](${up}/${encodePath(file)})\n`).join('');
const findSecrets = (files: object): string[] =>
  Object.entries(files).flatMap(([name, text]) => (text.includes('Nobody may read') ? name : []));

/** Reads everything that a page of a site links to. */
const readLinked = ({ files }: Site, page: string): string[] =>
  [...files[page].matchAll(/href="([^"#]*)"/g)].map(([, url]) => files[decodeURIComponent(url)]);

/** Reads a handout's files, with the contents of its packed course and of the archive in that. */
function readHandout(folder: Folder, packed: Folder): Texts {
  const sources = String(gunzipSync(fs.readFileSync(packed.path(SOURCES_FILE))));
  return { ...packed.readAll(), [SOURCES_FILE]: sources, ...folder.readAll() };
}

/** Puts a page and data files in every folder of the course, and mentions some without linking. */
function addUnlinkedFiles(): void {
  const folders = new Set(listFiles(course.top).map((file) => path.posix.dirname(file)));
  for (const folder of [...folders].filter((name) => !name.includes('/originals/')))
    for (const name of UNLINKED_NAMES) course.write({ [`${folder}/${name}`]: SECRET });
  for (const file of UNLINKED) course.write({ [file]: SECRET });
  append(course, PAGE, '\nWe mark with `marking.csv`.\n');
  append(course, PAGE, '\n<!-- [Later](our-answer.ts) -->\n\nWe will discuss `ta-client.ts`.\n');
  append(course, PLAY, "// import './old-demo.ts';\n");
  append(course, 'notes/draft.md', '\n[Answers](answers.ts)\n');
  append(course, 'docs/instructors/exam-answers.md', '\n[The key](quiz.txt)\n');
  const order = course.read('notes/README.md');
  course.write({
    'notes/README.md': order?.replace('\n## Lab 2', '\n<!--\n| | [A](32-hidden.md) |\n-->\n$&'),
  });
}

beforeAll(async () => {
  course = createOwnCourse(top);
  addedAtFirst = listCourseTree(course.top).added;
  addUnlinkedFiles();
  for (const file of [...ATTACHMENTS, ...BAD_NAMES])
    writeFiles(course.top, { [file]: createBytes(file) });
  for (const file of PRIVATE) append(course, file, SECRET);
  writeFiles(course.top, { ...LOOKALIKES, ...CHAIN, ...USED, [USER]: USING });
  course.write(LAB_CODE);
  append(course, PAGE, '\n[An example](example.ts)\n');
  append(course, PLAY, "import './demo-words.ts';\n");
  append(course, CLIENT, `import './helper.ts';\n${SECRET}`);
  append(course, PAGE, formatLinks('../..', [...ATTACHMENTS, 'labs/lab1-rpc/helper.ts']));
  append(course, PAGE, formatLinks('../..', [...Object.keys(LOOKALIKES), 'docs/syllabus.md']));
  // The course's own pages need no link.
  course.write({ 'README.md': '# Our course\n' });
  // A workspace has the solutions, so their secrets come later.
  const copied = [...PRIVATE, CLIENT].filter((file) => !isSpoiler(file));
  append(course, NOTE, formatLinks('..', [...copied, ...BAD_NAMES]));
  const solution = course.read(PRIVATE[0])?.replace(SECRET, '');
  course.write({ [PRIVATE[0]]: solution });
  const workspace = new Folder(path.join(top, 'workspace'));
  type(course, 'init', workspace.top);
  handedOut.workspace = readHandout(workspace, await installHandout(workspace));

  append(course, PRIVATE[0], SECRET);
  append(course, NOTE, formatLinks('..', PRIVATE.filter(isSpoiler)));
  append(course, NOTE, `\n\`\`\`ts file=${PRIVATE[0]}\n${SECRET}\`\`\`\n`);
  sites.clone = buildPages(course, { omitsSolutions: true, omitsExamAnswers: true });
  append(course, 'labs/lab3-raft/README.md', '\n[Not released yet](quiz.txt)\n');
  printed = type(course, 'init', handout.top, '--labs', 'lab1', '--no-solutions').out;
  installed = await installHandout(handout);
  handedOut.handout = readHandout(handout, installed);

  const pages = ['notes/week/one.md', 'notes/week-one.md', 'docs/lab1.md'];
  for (const page of pages) append(handout, page, `# Added as ${page}\n`);
  for (const file of [...PRIVATE, CLIENT]) append(handout, file, SECRET);
  append(
    handout,
    NOTE,
    formatLinks('..', [...pages, `node_modules/partial-failure/${PRIVATE[0]}`]),
  );
  append(handout, 'README.md', '\nOffice hours are on Monday.\n');
  handout.write({
    [PAGE]: handout.read(PAGE)?.replace('<b>A1</b> ', '$&Due February 9. '),
    'notes/README.md': handout
      .read('notes/README.md')
      ?.replace('| 2 |', '| | [A](31-new.md) |\n$&'),
    'notes/31-new.md': '\uFEFF# A new note\r\n',
    'notes/draft.md': SECRET,
    'notes/problems.md': undefined,
  });
  sites.handout = buildPages(installed, { hasEditors: true });
});

test.each(ATTACHMENTS)('%s arrives intact', (file) => {
  expect(fs.readFileSync(handout.path(file))).toEqual(createBytes(file));
  for (const site of Object.values(sites))
    expect(readLinked(site, 'lab1.html').includes(createBytes(file).toString('latin1'))).toBe(true);
});

test.each(Object.entries({ ...LOOKALIKES, ...CHAIN }))(
  '%s arrives because of its link',
  (file, content) => {
    expect(fs.readFileSync(installed.path(file))).toEqual(Buffer.from(content));
    expect(sites.clone.included).toContain(`  ${file}`);
  },
);

test('a linked page of the manual is in the contents and the search', () => {
  for (const { files } of Object.values(sites)) {
    expect(files['index.html']).toContain('href="syllabus.html"');
    expect(files['assets/search.js']).toContain('Read the zebra');
  }
});

test("a link to a folder doesn't reveal the names of added files", () => {
  expect(sites.clone.files['docs.html']).toContain('<code>grading.md</code>');
  expect(sites.clone.files['docs.html']).not.toMatch(/draft|quiz/);
});

test("the course's own files arrive, and so do the files that code uses", () => {
  // If you have added a page or a data file to the course itself, list it in own-files.ts.
  expect(addedAtFirst).toEqual([]);
  expect(handedOut.handout).toMatchObject({ ...USED, 'docs/editor.md': expect.any(String) });
  expect(sites.clone.files['editor.html']).toBeDefined();
});

test("git commits every attachment, whatever the user's own settings ignore", () => {
  const copy = Folder.create().write({ '.gitignore': handedOut.handout['.gitignore'] });
  const settings = Folder.create().write({ ignore: '*.pdf\nimg/\n' }).path('ignore');
  for (const file of [...ATTACHMENTS, 'notes/debug.log']) copy.write({ [file]: '' });
  copy.git('init');
  const listed = copy.git(
    '-c',
    `core.excludesFile=${settings}`,
    'ls-files',
    '-zo',
    '--exclude-standard',
  );
  expect(listed.split('\0').filter(Boolean).toSorted()).toEqual(
    ['.gitignore', ...ATTACHMENTS].toSorted(),
  );
});

test.each(BAD_NAMES)('init leaves out %s, which update would reject, and says so', (file) => {
  expect(handedOut.handout[file]).toBeUndefined();
  expect(printed).toContain(`${NOTE} links to ${file}, which has a colon`);
});

test.each(['workspace', 'handout'])('a %s has nothing private or unlinked', (name) => {
  expect(findSecrets(handedOut[name])).toEqual([]);
});

test('init names every file that it includes, with the code that is linked or imported', () => {
  for (const file of [...ATTACHMENTS, ...Object.keys({ ...USED, ...LAB_CODE })])
    expect(printed).toContain(`\n  ${file}\n`);
  for (const [file, text] of Object.entries(LAB_CODE)) expect(handout.read(file)).toBe(text);
});

test('init says briefly what it included and what it left out', () => {
  expect(printed).toMatch(/are included.*\n( {2}.*\n)* {2}slides\/week1.pdf\n/);
  expect(printed).toMatch(/left out. To include one, link.*\n( {2}.*\n)* {2}draft.md\n/);
  expect(printed.split('\n').length).toBeLessThan(80);
  for (const file of PRIVATE) expect(printed).toContain(`${NOTE} links to ${file}, which`);
  expect(printed).toMatch(/ {2}labs\/lab1-rpc\/client.ts\n[^]*bring your work along[^]*a skeleton/);
  expect(printed, 'a student must not run this').not.toContain('originals -- --fix');
});

test.each(['clone', 'handout'])(
  "a %s's site has nothing private or unlinked, and says so",
  (name) => {
    const { files, warnings } = sites[name];
    expect(findSecrets(files)).toEqual([]);
    expect(Object.keys(files).filter((file) => /solutions|assets\/answers/.test(file))).toEqual([]);
    for (const file of PRIVATE) expect(warnings.join('\n')).toContain(`links to ${file}, which`);
  },
);

test("the site, the editor and hint use a handout's pages", () => {
  const { files, warnings } = sites.handout;
  for (const page of ['lab1.html', 'lab1-editor.html']) expect(files[page]).toContain('February 9');
  expect(files['readme.html']).toContain('Office hours');
  expect(files['index.html']).toMatch(/href="31-new.html"[^]*A new note/);
  expect(files['problems.html']).toBeUndefined();
  const linked = readLinked(sites.handout, '04-messages-and-rpc.html').join('');
  expect(new Set(linked.match(/Added as [\w/.-]+/g)).size).toBe(3);
  expect(warnings).toContain('  notes/draft.md');
  expect(type(installed, 'hint', 'lab1a1').out).toContain('February 9');
});
