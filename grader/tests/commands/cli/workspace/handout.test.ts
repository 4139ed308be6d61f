/** Checks the files that `init` writes, without running npm install. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { transform } from 'esbuild';
import { unpackTar } from 'modern-tar';
import { beforeAll, describe, expect, test } from 'vitest';
import { runCommand } from '../../../../cli/main.ts';
import { PACKED_HEADER } from '../../../../cli/workspace/pack-code.ts';
import { COURSE_ARCHIVE, hashFile, readWorkspaceRecord } from '../../../../cli/workspace/record.ts';
import { compressSources } from '../../../../course/course-sources.ts';
import { SOURCES_FILE } from '../../../../course/install/places.mjs';
import { ROOT } from '../../../../course/paths.ts';
import { writeStandaloneSuite } from '../../../../suites/write-suite.ts';
import { LABS, type Lab } from '../../../../labs/index.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { captureOutput } from '../../../support/capture-output.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { QUOTED_ANSWER } from '../../../support/quoted-answer.ts';
import { findDeadLinks } from '../../../support/site/dead-links.ts';
import { Folder } from '../update/folders.ts';
import { listFiles } from './list-files.ts';

const top = createSharedFolder('handout-');
const installed = createSharedFolder('handout-site-');
const inTop = (...names: string[]): string => path.join(top, ...names);

const init = async (name: string, ...flags: string[]): Promise<string> =>
  (await captureOutput(() => runCommand('init', [inTop(name), ...flags]))).lines.join('\n');

type Texts = ReadonlyMap<string, string>;

const readTexts = (folder: string, files = listFiles(folder)): Texts =>
  new Map(files.map((file) => [file, fs.readFileSync(path.join(folder, file), 'utf8')]));

/** Returns the files that an installed workspace would have, and its compressed sources. */
async function openWorkspace(name: string): Promise<{ texts: Texts; sources: Texts }> {
  const texts = new Map(readTexts(inTop(name)));
  let sources: Texts = new Map();
  const archive = gunzipSync(fs.readFileSync(inTop(name, COURSE_ARCHIVE)));
  for (const { header, data = new Uint8Array() } of await unpackTar(archive)) {
    const file = header.name.replace('package/', 'node_modules/partial-failure/');
    if (file.endsWith('.gz')) sources = new Map(JSON.parse(gunzipSync(data).toString()));
    else texts.set(file, Buffer.from(data).toString());
  }
  return { texts, sources };
}

/**
 * Matches files with spoilers. Scenarios in a lab's exercise/ folder don't count, since students
 * are meant to read them.
 */
const SPOILER =
  /^solutions\/|^grader\/labs\/[^/]+\/(scenarios|mutants|starting-points|alternates|variants)\//;

const listLines = (texts: Iterable<string>): string[] =>
  [...texts].flatMap((text) => text.split('\n').map((line) => line.trim()));

/** Long lines that appear only in scenarios, mutants and solutions. */
function listSpoilingLines(): ReadonlySet<string> {
  const files = ['grader', 'labs', 'notes', 'solutions']
    .flatMap((folder) => listFiles(path.join(ROOT, folder)).map((file) => `${folder}/${file}`))
    .filter((file) => !/^grader\/tests\/|^grader\/.*\.test\.ts$/.test(file));
  const read = (isSpoiler: boolean) =>
    listLines(
      readTexts(
        ROOT,
        files.filter((file) => SPOILER.test(file) === isSpoiler),
      ).values(),
    );
  // Lines that students already have aren't spoilers, with or without a leading `export`.
  const harmless = new Set(read(false).flatMap((line) => [line, line.replace(/^export /, '')]));
  return new Set(
    read(true).filter(
      (line) => line.length > 60 && !harmless.has(line) && !line.startsWith('import '),
    ),
  );
}

const findSpoilers = (texts: Texts, spoiling: ReadonlySet<string>): string[] =>
  [...texts].flatMap(([file, text]) =>
    listLines([text]).flatMap((line) => (spoiling.has(line) ? [`${file}: ${line}`] : [])),
  );

/** Finds the pages that say how to get a worked answer. The changelog only records history. */
const findAnswerOffers = (texts: Texts): string[] =>
  [...texts]
    .filter(([file]) => file.endsWith('.md') && !file.endsWith('CHANGELOG.md'))
    .filter(([, text]) => /npm run solution lab\d[a-z]|--answer\b/.test(text))
    .map(([file]) => file);

/** Finds the exam answers page, and any file that links to it or quotes it. */
function findExamAnswers(texts: Texts): string[] {
  const page = fs.readFileSync(path.join(ROOT, 'docs/instructors/exam-answers.md'), 'utf8');
  // Search for phrases without markup, which are identical in Markdown, HTML and the search index.
  const phrases = page.match(/[a-z ,]{70,}/gi) ?? [];
  expect(phrases.length).toBeGreaterThan(10);
  const hasAnswers = (text: string): boolean =>
    /exam-answers\.(md[)#]|(md\.)?html)/.test(text) || phrases.some((one) => text.includes(one));
  return [...texts].filter(([, text]) => hasAnswers(text)).map(([file]) => file);
}

/** Builds the site, without the editor, using the course package installed in a workspace. */
function buildWorkspaceSite(texts: Texts, sources: Texts, name: string): Texts {
  const folder = path.join(installed, name);
  for (const [file, text] of texts) {
    fs.mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    fs.writeFileSync(path.join(folder, file), text);
  }
  const course = path.join(folder, 'node_modules/partial-failure');
  fs.writeFileSync(path.join(course, SOURCES_FILE), compressSources(sources));
  linkPackages(folder);
  const script = `
    import { buildSite } from './node_modules/partial-failure/grader/site/build-site.ts';
    const site = await buildSite({ isServed: false });
    console.log(JSON.stringify([...site].map(([file, text]) => [file, String(text)])));`;
  const args = ['--import', 'tsx', '--input-type', 'module', '--eval', script];
  const output = execFileSync(process.execPath, args, { cwd: folder, maxBuffer: Infinity });
  return new Map(JSON.parse(output.toString()));
}

describe('a workspace with all labs', () => {
  let opened: Awaited<ReturnType<typeof openWorkspace>>;
  let site: Texts;
  beforeAll(async () => {
    await init('all');
    opened = await openWorkspace('all');
    const revealed = [...opened.sources].filter(([file]) =>
      /^solutions\/lab1-rpc\/[^/]+$/.test(file),
    );
    site = buildWorkspaceSite(new Map([...opened.texts, ...revealed]), opened.sources, 'all');
  });

  test('has every lab, the figures, the questions and AGENTS.md', () => {
    const figures = listFiles(path.join(ROOT, 'notes/figures'));
    expect(listFiles(inTop('all/notes/figures'))).toEqual(figures);
    const pages = ['AGENTS.md', 'notes/questions.md'];
    const files = listFiles(inTop('all'));
    expect(files).toEqual(expect.arrayContaining(pages));
    for (const { folder } of LABS)
      expect(listFiles(inTop('all/labs', folder))).toEqual(
        listFiles(path.join(ROOT, 'labs', folder)),
      );
  });

  test('has a record of each file', () => {
    const { files = {}, choices } = readWorkspaceRecord(inTop('all')) ?? {};
    expect(choices).toEqual({ suites: [], hasSolutions: true });
    expect([...Object.keys(files), '.course/workspace.json'].toSorted()).toEqual(
      listFiles(inTop('all')),
    );
    for (const [file, { sha256 }] of Object.entries(files))
      expect(hashFile(fs.readFileSync(inTop('all', file))), file).toBe(sha256);
    const kinds = ['client.ts', 'types.ts', 'README.md'].map(
      (one) => files[`labs/lab1-rpc/${one}`]?.kind,
    );
    expect(kinds).toEqual(['skeleton', 'given', 'editable']);
  });

  test("has the assistants' instructions once, and turns off inline suggestions", () => {
    const copies = [...opened.texts].filter(([file]) => file.endsWith('AGENTS.md'));
    const source = fs.readFileSync(path.join(ROOT, 'labs/AGENTS.md'), 'utf8');
    expect(copies).toEqual([['AGENTS.md', source]]);
    expect(JSON.parse(opened.texts.get('.vscode/settings.json') ?? '')).toMatchObject({
      'editor.inlineSuggest.enabled': false,
    });
  });

  test("keeps VS Code's preview from wrapping timelines, as a clone does", () => {
    const ofClone = fs.readFileSync(path.join(ROOT, '.vscode/settings.json'), 'utf8');
    for (const settings of [opened.texts.get('.vscode/settings.json'), ofClone])
      expect(settings).toMatch(/"\[markdown\]": {\s*"editor.wordWrap": "off"/);
  });

  test('has no scenario, mutant or solution source, even once installed', () => {
    const spoiling = listSpoilingLines();
    expect(spoiling.size).toBeGreaterThan(1000);
    expect(findSpoilers(opened.texts, spoiling)).toEqual([]);
    // As a control, check that the same search finds spoilers in the compressed sources.
    expect(findSpoilers(opened.sources, spoiling).length).toBeGreaterThan(100);
  });

  test('has no page that quotes such a line within a sentence or a table', () => {
    const spoiling = [...listSpoilingLines()];
    const pages = [...opened.texts].filter(([file]) => file.endsWith('.md'));
    const quoting = pages.filter(([, text]) => spoiling.some((line) => text.includes(line)));
    expect(quoting.map(([file]) => file)).toEqual([]);
  });

  test('has the exam problems but not their answers, and so does its site', () => {
    expect(opened.texts.get('notes/exam-problems.md')).toContain('The answers and marking schemes');
    expect(findExamAnswers(new Map([...opened.texts, ...opened.sources]))).toEqual([]);
    expect(site.get('assets/search.js')).toContain('exam-problems.html#');
    expect(findExamAnswers(site)).toEqual([]);
    expect(findDeadLinks(site, (file) => file.startsWith('assets/'))).toEqual([]);
  });

  test('has a site with the worked answers, and with the code of revealed solutions only', () => {
    expect(site.get('lab3.html')).toContain('data-answer="lab3b2"');
    expect(site.get('assets/answers/lab3b2.js')).toContain('<ins');
    expect(site.get('lab1-debrief.html')).toMatch(/<figcaption>solutions\/.*\s*<pre/);
    const sources = [...site].filter(([file]) => file.startsWith('solutions-'));
    expect(new Set(sources.map(([file]) => file.split('-')[1]))).toEqual(new Set(['lab1']));
    for (const [file, text] of sources) expect(text, file).toContain('<span class="c">/**');
  });

  test('has packed code that parses the same as TypeScript and JavaScript', async () => {
    const packed = [...opened.texts].filter(([, text]) => text.startsWith(PACKED_HEADER));
    expect(packed.length).toBeGreaterThan(500);
    const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
    for (const [file, text] of packed) {
      // The packed code must parse the same way in TypeScript and JavaScript. For example,
      // `a<b>(c)` is a generic call in TypeScript, but two comparisons in JavaScript.
      const [typed, plain] = await Promise.all(
        (['ts', 'js'] as const).map((loader) => transform(text, { loader, tsconfigRaw })),
      );
      expect(typed?.code, file).toBe(plain?.code);
    }
  });

  test('has no broken links, except to debriefs that are unlocked later', () => {
    const pages = [...opened.texts].filter(([file]) => /^(?!node_modules).*\.md$/.test(file));
    const targets = pages.flatMap(([file, text]) =>
      (text.match(/(?<=\]\()[^)#:\s]+\.\w+(?=[)#])/g) ?? []).map((link) =>
        path.posix.join(path.posix.dirname(file), link),
      ),
    );
    expect(targets).toContain('node_modules/partial-failure/labs/harness/env.ts');
    expect(targets.filter((file) => !opened.texts.has(file) && !opened.sources.has(file))).toEqual(
      [],
    );
  });
});

describe('a handout', () => {
  const lab3 = LABS.find(({ id }) => id === 'lab3') as Lab;
  beforeAll(() => {
    writeStandaloneSuite(lab3, inTop('week-5'));
    fs.writeFileSync(inTop('week-5/scenarios/3a-exam.ts'), 'export default "of the exam";');
  });

  test('has the chosen labs, only the suite files in use, and no solutions', async () => {
    const flags = ['--labs', 'lab3,lab1', '--suites', inTop('week-5'), '--no-solutions'];
    const printed = await init('handout', ...flags);
    expect(printed).toContain('npm run grade lab3 -- --suites suites/week-5');
    expect(printed).toContain('Only a suite that you do not hand out is secret.');
    expect(fs.readdirSync(inTop('handout/labs'))).toEqual([
      'lab1-rpc',
      'lab3-raft',
      'tsconfig.json',
    ]);
    expect(listFiles(inTop('handout/notes/figures'))).toEqual(
      listFiles(path.join(ROOT, 'notes/figures')),
    );
    const { texts, sources } = await openWorkspace('handout');
    // Only the example scenarios ship as source, because `suite new` copies them.
    expect([...sources.keys()]).toEqual(
      LABS.filter(({ id }) => ['lab1', 'lab3'].includes(id)).map(
        ({ folder, example }) => `grader/labs/${folder}/scenarios/${example.scenario}.ts`,
      ),
    );
    expect(findExamAnswers(texts)).toEqual([]);
    const offering = [...buildWorkspaceSite(texts, sources, 'handout')].filter(
      ([file, text]) => /^assets\/answers|^solutions-/.test(file) || text.includes(' data-answer='),
    );
    expect(offering.map(([file]) => file)).toEqual([]);
    expect(findSpoilers(texts, listSpoilingLines())).toEqual([]);
    expect(findAnswerOffers(texts)).toEqual([]);
    expect([...texts].filter(([, text]) => text.includes(QUOTED_ANSWER))).toEqual([]);
    const commands = texts.get('AGENTS.md')?.match(/(?<=npm run )[\w-]+/g);
    expect(commands).toEqual(['progress', 'hint', 'explain', 'replay']);
    expect(
      [...texts.keys()].flatMap((file) => /\/suites\/week-5\/(.*)/.exec(file)?.[1] ?? []),
    ).toEqual(['lab.ts', `scenarios/${lab3.example.scenario}.ts`]);
  });

  test('has the solutions of its own labs only', async () => {
    await init('one-lab', '--labs', 'lab3');
    const { texts, sources } = await openWorkspace('one-lab');
    expect(findAnswerOffers(texts)).toContain('node_modules/partial-failure/docs/answers.md');
    expect(sources.has('solutions/lab3-raft/steps/a1.md')).toBe(true);
    expect(sources.has('solutions/lab3-raft/DEBRIEF.md')).toBe(true);
    expect([...sources.keys()].filter((file) => !file.includes('/lab3-raft/'))).toEqual([]);
  });

  test('keeps the options of the handout that its repository last had', async () => {
    await init('emptied', '--labs', 'lab1', '--no-solutions');
    const repository = new Folder(inTop('emptied')).commit();
    repository.git('rm', '-rq', '.');
    await expect(init('emptied', '--labs', 'lab1,lab3')).rejects.toThrow('adds the solutions');
    expect(repository.readAll()).toEqual({});
    expect(await init('emptied', '--labs', 'lab1,lab3', '--no-solutions')).toContain('lab1, lab3');
  });

  test.each([
    [['new', '--labs', 'lab1,lab33'], 'There is no lab "lab33". Did you mean lab3?'],
    [
      ['new', '--labs', 'lab1', '--suites', inTop('week-5')],
      'is for lab3, which --labs leaves out',
    ],
    [['new', '--suites', inTop('week-5'), '--suites', inTop('week-5')], 'Two suites have the name'],
    [['new', '--suites', top], 'is not a suite'],
    [['new', '--labs', 'lab1 lab0'], 'There is no lab "lab0"'],
    [['new', 'other'], 'Specify one new folder'],
    [['100%'], 'cannot run in a folder with "%"'],
    [['week-5'], 'is not empty'],
    [['week-5/lab.ts'], 'is a file'],
    [['week-5/lab.ts/below', '--labs', 'lab1'], 'cannot be written'],
  ])('is rejected for %j, and nothing is written', async ([name = '', ...flags], sentence) => {
    const before = listFiles(top);
    await expect(init(name, ...flags)).rejects.toThrow(sentence);
    expect(listFiles(top)).toEqual(before);
  });
});
