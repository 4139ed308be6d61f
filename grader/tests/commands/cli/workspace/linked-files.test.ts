/** An instructor's pages and attachments reach a handout and its site, and nothing private does. */
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { beforeAll, expect, test } from 'vitest';
import { encodePath } from '../../../../site/linked/link-target.ts';
import { createSharedFolder, writeFiles } from '../../../support/temp-folder.ts';
import { CLIENT, Folder } from '../update/folders.ts';
import { type } from '../update/real-course.ts';
import { buildPages, createOwnCourse, installHandout, type Site } from './own-course.ts';

const PAGE = 'labs/lab1-rpc/README.md';
const NOTE = 'notes/04-messages-and-rpc.md';
const ATTACHMENTS = [
  'labs/lab1-rpc/img/board.png',
  'notes/img/board.png',
  'notes/img-board.png',
  'notes/Übung #1 (50%).csv',
  'slides/week1.pdf',
  'week1/traces.zip',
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
/** Without compression, a search can find the secret. */
const zip = (name: string, text: string): Buffer =>
  Buffer.from(zipSync({ [name]: Buffer.from(text) }, { level: 0 }));
const PRIVATE_CONTENTS = {
  'week1/ada.zip': zip('client.ts', SECRET),
  'notes/exam.zip': zip('exam/scenarios/first.ts', SECRET),
  'notes/marks.csv': `student,lab1,remarks\nada,97,${SECRET}`,
};
const LEFT_OUT = [...PRIVATE, ...Object.keys(PRIVATE_CONTENTS)];
const TRACES = zip('latency.csv', 'id,ms\n1,20\n');

const top = createSharedFolder('linked-files-');
const handout = new Folder(path.join(top, 'handout'));
const sites: Record<string, Site> = {};
let installed: Folder;
let printed: string;
let handedOut: object;

const createBytes = (file: string): Buffer =>
  file.endsWith('.zip') ? TRACES : Buffer.from(`\xFF\xD8\0\r\n${file}`, 'latin1');
const append = (folder: Folder, file: string, text: string): Folder =>
  folder.write({ [file]: (folder.read(file) ?? '') + text });
const formatLinks = (up: string, files: readonly string[]): string =>
  files.map((file) => `\n[A link](${up}/${encodePath(file)})\n`).join('');
const findSecrets = (files: object): string[] =>
  Object.entries(files).flatMap(([name, text]) => (text.includes('Nobody may read') ? name : []));

/** Reads everything that a page of a site links to. */
const readLinked = ({ files }: Site, page: string): string[] =>
  [...files[page].matchAll(/href="([^"#]*)"/g)].map(([, url]) => files[decodeURIComponent(url)]);

beforeAll(async () => {
  const course = createOwnCourse(top);
  for (const file of ATTACHMENTS) writeFiles(course.top, { [file]: createBytes(file) });
  for (const file of PRIVATE) append(course, file, SECRET);
  writeFiles(course.top, PRIVATE_CONTENTS);
  append(course, CLIENT, `import './helper.ts';\n${SECRET}`);
  append(course, PAGE, formatLinks('../..', [...ATTACHMENTS, 'labs/lab1-rpc/helper.ts']));
  append(course, NOTE, formatLinks('..', [...LEFT_OUT, CLIENT]));
  append(course, NOTE, `\n\`\`\`ts file=${PRIVATE[0]}\n${SECRET}\`\`\`\n`);
  sites.clone = buildPages(course, { omitsSolutions: true });
  printed = type(course, 'init', handout.top, '--labs', 'lab1', '--no-solutions').out;
  installed = await installHandout(handout);
  handedOut = { ...installed.readAll(), ...handout.readAll() };

  const pages = ['notes/week/one.md', 'notes/week-one.md', 'docs/lab1.md'];
  for (const page of pages) append(handout, page, `# Added as ${page}\n`);
  for (const file of [...PRIVATE, CLIENT]) append(handout, file, SECRET);
  writeFiles(handout.top, PRIVATE_CONTENTS);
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

test('a handout has nothing private, and init names what it left out', () => {
  expect(findSecrets(handedOut)).toEqual([]);
  for (const file of LEFT_OUT) expect(printed).toContain(`${NOTE} links to ${file}, which`);
  expect(printed).toMatch(/ {2}labs\/lab1-rpc\/client.ts\n[^]*originals -- --fix\n.*solving the/);
});

test.each(['clone', 'handout'])("a %s's site has nothing private, and says so", (name) => {
  const { files, warnings } = sites[name];
  expect(findSecrets(files)).toEqual([]);
  expect(Object.keys(files).filter((file) => /solutions|assets\/answers/.test(file))).toEqual([]);
  for (const file of LEFT_OUT) expect(warnings.join('\n')).toContain(`links to ${file}, which`);
});

test("the site, the editor and hint use a handout's pages", () => {
  const { files, warnings } = sites.handout;
  for (const page of ['lab1.html', 'lab1-editor.html']) expect(files[page]).toContain('February 9');
  expect(files['readme.html']).toContain('Office hours');
  expect(files['index.html']).toMatch(/href="31-new.html"[^]*A new note/);
  expect(files['problems.html']).toBeUndefined();
  const linked = readLinked(sites.handout, '04-messages-and-rpc.html').join('');
  expect(new Set(linked.match(/Added as [\w/.-]+/g)).size).toBe(3);
  expect(warnings.at(-1)).toContain('no page links to notes/draft.md');
  expect(type(installed, 'hint', 'lab1a1').out).toContain('February 9');
});
