/** The same files get one score, or one error, wherever they are graded. */
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Grade } from '../../../../engine/parent/grade.ts';
import { installPackages } from '../../../../course/install/install-packages.mjs';
import { ROOT } from '../../../../course/paths.ts';
import { findTypeErrors } from '../../../../practice/debug/type-errors.ts';
import { buildGraderFiles } from '../../../../site/editor/grading/build/grader-files.ts';
import { findChromium } from '../../../../tools/browser/chromium.ts';
import { openGradingPage, type GradingPage } from '../../../../tools/browser/grading-page.ts';
import { linkPackages } from '../../../support/link-packages.ts';
import { reportMissingTool } from '../../../support/missing-tool.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { createSharedFolder, createTestFolder, writeFiles } from '../../../support/temp-folder.ts';
import { Folder } from '../../cli/update/folders.ts';
import { copyCourse, type } from '../../cli/update/real-course.ts';
import {
  gradeRenamed,
  gradeUpload,
  lab,
  ONE_RUN,
  openGrader,
  withFiles,
  writeWorkspace,
  type Grader,
} from './places.ts';
import { suggestImports } from './suggest-imports.ts';
import { addFile, LAB, WAYS, type Files, type Way } from './ways.ts';

const chromium = findChromium();
if (!chromium) reportMissingTool("The editor's column of the import table", 'there is no Chromium');

const clone = createSharedFolder('clone-');
const workspace = createSharedFolder('workspace-');
const RAFT = readSampleProgram({ folder: 'lab3-raft' });
const KV = readSampleProgram(lab);
const ALTERNATE = 'grader/labs/lab3-raft/alternates/minimal/index.ts';
let inClone: Grader;
let inWorkspace: Grader;
let page: GradingPage | undefined;

beforeAll(async () => {
  // vitest doesn't spend time on transforming the bundles in a folder of this name.
  vi.stubEnv('XDG_CACHE_HOME', path.join(workspace, 'node_modules/.cache'));
  linkPackages(copyCourse(new Folder(clone)).top);
  // The scenarios and rules import given files too, and must get the originals.
  inClone = await withFiles(clone, { [`${LAB}/types.ts`]: 'export const {' }, async () => {
    fs.rmSync(path.join(clone, 'labs/lab1-rpc/bank.ts'));
    const grader = await openGrader(clone);
    await grader.grade();
    return grader;
  });
  inWorkspace = await openGrader(await writeWorkspace(workspace));
  if (!chromium) return;
  const packages = await installPackages(
    path.join(ROOT, 'grader/site/editor'),
    "the editor's packages",
  );
  page = await openGradingPage(chromium, await buildGraderFiles([lab], packages));
});

afterAll(async () => {
  vi.unstubAllEnvs();
  inClone?.end();
  inWorkspace?.end();
  await page?.close();
});

const gradeInEditor = async (files: Files): Promise<Grade | undefined> =>
  (await page?.grade(lab.id, { files, jobs: 1, ...ONE_RUN }))?.grade;

const PLACES: Readonly<Record<string, (files: Files) => Promise<Grade | undefined>>> = {
  clone: (files) => withFiles(clone, { ...RAFT, ...files }, () => inClone.grade()),
  'clone, Lab 3 skipped': (files) => withFiles(clone, files, () => inClone.grade()),
  'clone, --base FILE': (files) =>
    withFiles(clone, files, () => inClone.grade({ base: ALTERNATE })),
  workspace: (files) => withFiles(workspace, files, () => inWorkspace.grade()),
  upload: (files) => gradeUpload(inClone, { ...RAFT, ...files }),
  'upload, --base solution': (files) => gradeUpload(inClone, { ...RAFT, ...files }, 'solution'),
  'upload without Lab 3': (files) => gradeUpload(inClone, files),
  'upload with part of Lab 3': (files) =>
    gradeUpload(inClone, { 'labs/lab3-raft/votes.ts': RAFT['labs/lab3-raft/votes.ts'], ...files }),
  'renamed folder': (files) => gradeRenamed(inClone, files),
  editor: gradeInEditor,
};

/** Checks the result in each place, and returns the distinct scores or errors. */
async function gradeEverywhere({ files, errors, warning }: Way): Promise<string[]> {
  const outcomes = new Set<string>();
  for (const [place, gradeThere] of Object.entries(PLACES)) {
    const grade = await gradeThere({ ...KV, ...files });
    if (!grade) continue;
    const [{ verdict, score }] = grade.rows;
    const messages = grade.buildErrors?.flatMap((text) => /(?<=:\d+:\d+: ).*/.exec(text) ?? []);
    const outcome = messages?.join('\n') ?? `verdict ${verdict}, ${score} points`;
    for (const expected of errors ?? ['verdict pass']) expect(outcome, place).toContain(expected);
    if (warning && place !== 'editor') expect(grade.remarks?.join(), place).toContain(warning);
    outcomes.add(outcome);
  }
  return [...outcomes];
}

const CONSTANTS = { ...KV, ...WAYS["an earlier lab's constant"].files };

// This test comes first, because the page loads esbuild only once.
test.runIf(chromium)("the editor needs esbuild only for the student's own Lab 3", async () => {
  for (const raft of [{}, RAFT]) {
    const result = await page?.grade(lab.id, {
      files: { ...raft, ...CONSTANTS },
      jobs: 1,
      ...ONE_RUN,
    });
    expect(result?.grade.rows[0].verdict).toBe('pass');
    expect(result?.events.includes('loading-bundler')).toBe(raft === RAFT);
  }
});

test.each(Object.entries(WAYS))('%s', async (_, way) => {
  expect(await gradeEverywhere(way)).toHaveLength(1);
});

test('the imports that the language server offers', async () => {
  const lines = [
    'export const a = deferred',
    'export const b = ELECTION_TIMEOUT_MAX',
    'export type C = Term',
    'export const d = MAX_SESSIONS',
  ];
  const file = `${LAB}/util/new.ts`;
  const imports = await suggestImports(clone, file, lines);
  expect(imports.join()).toMatch(/#harness.*#lab3.*#lab3.*MAX_SESSIONS/);
  expect(await suggestImports(workspace, file, lines)).toEqual(imports);
  const code = [...imports, ...lines, 'assert(a && b && d);'].join('\n');
  expect(await gradeEverywhere({ files: addFile(code, 'util/new.ts') })).toHaveLength(1);
});

test('the type checker and the open tests accept these imports without Lab 3', async () => {
  const code = `import { MAX_LOG } from '#lab4';
    import { MAX_ENTRIES } from '#lab3';
    import { HEARTBEAT_INTERVAL } from '../lab3-raft/types';
    assert(MAX_LOG && MAX_ENTRIES && HEARTBEAT_INTERVAL);`;
  const folder = path.join(
    writeFiles(createTestFolder('alone-'), { ...KV, ...addFile(code) }),
    LAB,
  );
  expect(await findTypeErrors(lab, path.join(folder, 'index.ts'))).toEqual([]);
  const opened = type(
    new Folder(ROOT),
    'open',
    'lab4a',
    '--entry',
    path.join(folder, 'index.ts'),
    '--trust',
  );
  expect(opened.code, opened.out).toBe(0);
});

test("an upload may spell a subfolder's name as only Windows and macOS allow", async () => {
  const files = { ...KV, ...addFile("import './Util/a.ts';"), [`${LAB}/util/a.ts`]: 'export {};' };
  expect((await gradeUpload(inClone, files)).rows[0].verdict).toBe('pass');
});
