import path from 'node:path';
import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { packTar } from 'modern-tar';
import { expect, test } from 'vitest';
import { findSkeleton } from '../../../engine/loader/skeletons.ts';
import { encodePath, findLinkTarget, listUrls } from '../../../site/linked/link-target.ts';
import { findPrivateContent } from '../../../site/linked/private-content.ts';
import { findPrivateReason } from '../../../site/linked/private-files.ts';
import { parsePage } from '../../../site/markdown.ts';
import { linkFolder } from '../../support/link-folder.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const listFiles = (page: string): (string | undefined)[] =>
  listUrls(parsePage(page).tokens).map((url) => findLinkTarget(url, 'notes/page.md')?.file);

test('finds a file with any name, in each kind of link', () => {
  const names = fc.string({ unit: fc.constantFrom(...'a2 é課%#?&()\'",:;+<>[]'.split('')) });
  const property = fc.property(names, (name) => {
    const url = encodePath(`${name}.pdf`);
    const links = [
      `[a](${url}#page=2 "Title")`,
      `[![a](${url}?raw=true)][b]\n\n[b]: <${url}>`,
      `<IMG alt="href=x" SRC='${url}' srcset="${url} 1x, ${url} 2x">`,
      `<details><summary>[a](${url})</summary><a href=${url}>a</a></details>`,
    ];
    expect(listFiles(links.join('\n\n'))).toEqual(Array(8).fill(`notes/${name}.pdf`));
  });
  fc.assert(property, { seed: 1 });
});

test('accepts a stray percent sign, and ignores comments and code', () => {
  const page = '<a href="100%.pdf">a</a> <!-- <a href="exam.pdf"> --> `[a](b.pdf)`';
  expect(listFiles(page)).toEqual(['notes/100%.pdf']);
});

test.each([
  ['slides/week1.pdf', undefined],
  ['notes/examples/client.ts', undefined],
  ['labs/lab1-rpc/img/upload.png', undefined],
  ['../exam.pdf', 'outside'],
  ['.grades/journal.md', 'hidden'],
  ['notes/.env', 'hidden'],
  ['sources.json.gz', 'hidden'],
  ['notes/exam/scenarios/data.json', 'suite'],
  ['submissions/ada.zip', 'work'],
  ['grades.csv', 'work'],
  ['week1/ada/client.ts', 'work'],
  ['labs/lab1-rpc/helper.ts', 'work'],
  ['labs/lab1-rpc/client.ts.orig', 'work'],
])('the reason not to publish %s is %s', (file, reason) => {
  const home = path.join(createTestFolder('linked-'), 'course');
  writeFiles(home, { 'notes/exam/lab.ts': '', [file]: '' });
  expect(findPrivateReason(home, file)).toBe(reason);
});

test.for([
  ['../private', 'symlink'],
  ['solutions/lab1-rpc', 'symlink'],
  ['submissions', 'symlink'],
  ['slides', undefined],
])('the reason not to follow a symbolic link to %s is %s', ([folder, reason], { skip }) => {
  const home = path.join(createTestFolder('linked-'), 'course');
  writeFiles(home, { 'notes/README.md': '', [`${folder}/file.pdf`]: '' });
  linkFolder(path.join(home, folder), path.join(home, 'notes/link'), skip);
  expect(findPrivateReason(home, 'notes/link/file.pdf')).toBe(reason);
});

const zip = (name: string, content: string | Buffer): Buffer =>
  Buffer.from(zipSync({ [name]: Buffer.from(content) }));

async function tar(name: string, content: string | Buffer): Promise<Buffer> {
  const body = Buffer.from(content);
  return gzipSync(await packTar([{ header: { name, size: body.length }, body }]));
}

function inspect(name: string, content: string | Buffer, others = {}): Promise<string | undefined> {
  const home = createTestFolder('linked-');
  writeFiles(home, { ...others, [name]: content });
  return findPrivateContent(home, name);
}

const MARKS = 'student,lab1,remarks\nada,97,\n';

test.each([
  ['ada/labs/lab1-rpc/client.ts', 'packedWork', '// Mine.'],
  ['ada_12_34_Raft-1.ts', 'packedWork', '// Mine.'],
  ['week1/ada.zip', 'packedWork', zip('client.ts', '// Mine.')],
  ['lab1-rpc/steps/a1.md', 'packedWork', '# The answer'],
  ['exam/lab.ts', 'packedSuite', 'export default defineSuite({});'],
  ['scenarios/first.ts', 'packedSuite', '// A test.'],
  ['marks.csv', 'grades', MARKS],
  ['starter/client.ts', undefined, findSkeleton('labs/lab1-rpc/client.ts')],
  ['sockets/client.ts', undefined, "import net from 'node:net';"],
  ['solutions/quiz.pdf', undefined, '%PDF'],
  ['data/.large.csv', undefined, 'ms\n1\n'],
])('the reason not to publish an archive of %s is %s', async (name, reason, content) => {
  expect(await inspect('week1.zip', zip(name, content))).toBe(reason);
  expect(await inspect('week1.bak', zip(name, content))).toBe(reason);
  expect(await inspect('week1.tar.gz', await tar(name, content))).toBe(reason);
});

test.each([
  [MARKS, 'grades'],
  ['Spring term\r\nNachname;Lab 3\r\nLovelace;97,5\r\n', 'grades'],
  ['name,my-suite,remarks\nAda,9,\n', 'grades'],
  ['Student,ID,Raft (812)\nPoints Possible,,100\nAda,7,97\n', 'grades'],
  ['email\tgrade\nada@example.edu\tA-\n', 'grades'],
  ['student,lab1,remarks\n', undefined],
  ['student,lab1\nada,Monday\n', undefined],
  ['name,points\nElections,20\n', undefined],
  ['id,latency,remarks\n1,20,slow\n', undefined],
  ['node id,score,total\nn1,20,3\n', undefined],
  ['week,lab,remarks\n1,lab1,Due Friday\n', undefined],
])('the reason not to publish the table %j is %s', async (text, reason) => {
  expect(await inspect('table.csv', text)).toBe(reason);
  expect(await inspect('table.txt', Buffer.from(`\uFEFF${text}`, 'utf16le'))).toBe(reason);
});

test.each([
  ['student', 'grades'],
  ['week', undefined],
])('the reason not to publish a workbook of scores by %s is %s', async (header, reason) => {
  const cell = (text: string): string => `<c t="inlineStr"><is><t>${text}</t></is></c>`;
  const rows = `<row>${cell(header)}${cell('lab1')}</row><row>${cell('a')}${cell('97')}</row>`;
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const sheet = '<sheet name="A" sheetId="1" r:id="a"/>';
  const relation = `<Relationship Id="a" Type="${type}/worksheet" Target="worksheets/a.xml"/>`;
  const workbook = zipSync({
    'xl/workbook.xml': Buffer.from(
      `<workbook xmlns:r="${type}"><sheets>${sheet}</sheets></workbook>`,
    ),
    'xl/_rels/workbook.xml.rels': Buffer.from(`<Relationships>${relation}</Relationships>`),
    'xl/worksheets/a.xml': Buffer.from(`<worksheet><sheetData>${rows}</sheetData></worksheet>`),
  });
  expect(await inspect('table.xlsx', Buffer.from(workbook))).toBe(reason);
});

test("a table's ledger gives away its other files", async () => {
  const ledger = { 'lab1.ledger.json': '{}' };
  for (const name of ['lab1.csv', 'lab1.jsonl', 'lab1.files.csv', 'lab1.ledger.json'])
    expect(await inspect(name, '', ledger)).toBe('grades');
  expect(await inspect('lab1.pdf', '', ledger)).toBeUndefined();
});

test("an archive that can't be opened is left out, but a compressed file isn't", async () => {
  expect(await inspect('ada.rar', 'Rar!')).toBe('unreadable');
  expect(await inspect('trace.json.gz', gzipSync('{}'))).toBeUndefined();

  const whole = zip('client.ts', '// Mine.');
  const property = fc.asyncProperty(fc.integer({ min: 4, max: whole.length - 1 }), async (end) => {
    expect(await inspect('ada.zip', whole.subarray(0, end))).toBe('unreadable');
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
