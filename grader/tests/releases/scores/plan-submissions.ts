/**
 * Usage: plan-submissions.ts CHECKOUT LAB
 * Makes a lab's submissions from a release's own programs, and prints them as a `GradingPlan`.
 * CHECKOUT is a temporary checkout of that release.
 */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../../kit/manifest.ts';
import { editSources } from '../../../tools/edit-source.ts';
import { readExtensibleProgram, type ProgramEdit } from '../../support/extensible-program.ts';
import { listFiles } from '../../support/releases/recording.ts';
import { importFrom } from './import-from.ts';
import { RECORDING_FOLDER, type GradingPlan, type PlannedSubmission } from './grade-plan.ts';

type Files = Record<string, string>;
type Edit = { step?: string; mistake?: string; choice?: string; from: string | RegExp; to: string };

const [checkout, labId] = process.argv.slice(2);
const load = (file: string) => importFrom(checkout, file);
const { findLab } = await load('labs/run-scenario.ts');
const { buildProgramAfter, readAnswers } = await load('programs/answers/answers.ts');
const lab: Lab = findLab(labId);
const answers: { id: string; steps: string[] }[] = readAnswers(lab);

const readAnswer = (id: string, step: string): Files =>
  Object.fromEntries(buildProgramAfter(findLab(id), step));

/** Reads the mistakes and the permitted designs that the release's tests plant in its answers. */
async function readEdits(): Promise<Edit[]> {
  const tests = 'tests/programs/labs/answers';
  fs.writeFileSync(
    path.join(checkout, 'grader', tests, 'shared-tests.ts'),
    'export const edits = [], testAnswers = (_, ...lists) => edits.push(...lists.flat());',
  );
  await load(`${tests}/${labId}.test.ts`);
  return (await load(`${tests}/shared-tests.ts`)).edits;
}

const plannedFiles: Files = {};
const planned: PlannedSubmission[] = [];

/** These suites leave the verdict to the final check. Some name too early a step, on purpose. */
function copySuite(): string | undefined {
  const original = path.join(import.meta.dirname, 'suites', labId);
  if (!fs.existsSync(original)) return undefined;
  for (const file of listFiles(original, ''))
    plannedFiles[`suite/${file}`] = fs.readFileSync(path.join(original, file), 'utf8');
  return 'suite';
}

const suite = copySuite();

function add(
  name: string,
  steps: readonly string[],
  labs: Record<string, Files>,
  mayNotBuild = false,
): void {
  const top = String(planned.length);
  for (const [id, files] of Object.entries(labs))
    for (const [file, text] of Object.entries(files))
      plannedFiles[`${top}/${findLab(id).folder}/${file}`] = text;
  planned.push({ name, entry: `${top}/${lab.folder}/index.ts`, steps, suite, mayNotBuild });
}

function addAnswers(edits: readonly Edit[]): void {
  for (const [index, { id, steps }] of answers.entries()) {
    const files = readAnswer(labId, id);
    add(`answer ${id}`, [...steps, ...(answers[index + 1]?.steps ?? [])], { [labId]: files });
    for (const { mistake, choice, from, to } of edits.filter(({ step }) => step === id))
      add(`${id} that ${mistake ?? choice}`, steps, { [labId]: editSources(files, from, to) });
  }
}

function addOwnLowerLabs(): void {
  const finished = readAnswer('lab3', 'D3');
  const buggy = editSources(
    finished,
    /('AppendEntries', args[^]*?)this.observeTerm\(reply.term\);/,
    '$1',
  );
  const rafts = {
    'a Raft at B2': readAnswer('lab3', 'B2'),
    'a Raft at B4': readAnswer('lab3', 'B4'),
    'a Raft at D2': readAnswer('lab3', 'D2'),
    'a finished Raft': finished,
    'a buggy Raft': buggy,
    'a buggy Raft with a comment': { ...buggy, 'log.ts': `${buggy['log.ts']}// TODO D1\n` },
  };
  const above = { lab4: readAnswer('lab4', 'C3'), [labId]: readAnswer(labId, 'C2') };
  const steps = labId === 'lab4' ? ['A3'] : ['B2'];
  for (const [name, lab3] of Object.entries(rafts)) add(`C2 on ${name}`, steps, { ...above, lab3 });
  if (labId === 'lab5')
    add('C2 on a store at B2', steps, { ...above, lab4: readAnswer('lab4', 'B2') });
}

/** These stores don't resemble ours, and some depend on what their own Raft adds. */
function addExtensiblePrograms(): void {
  const variants: ProgramEdit[][] = [
    [],
    ['a leader hint', 'slow catch-up'],
    ["the snapshot's index", 'slow catch-up'],
    ['a step-down callback', 'ignored terms in replies'],
    ['needless truncation'],
    ['needless truncation', 'a forgotten log'],
    ['no giving up', 'slow catch-up'],
    ['a lost snapshot'],
    ['an exception in Raft'],
    ['a syntax error in Raft'],
    ['a printed arrow'],
  ];
  const steps = labId === 'lab4' ? ['A3', 'C1'] : ['B2'];
  const above = labId === 'lab5' && { lab5: readAnswer('lab5', 'C2') };
  for (const edits of variants) {
    const name = `the extensible program with ${edits.join(' and ') || 'no edit'}`;
    const mayNotBuild = edits.some((edit) => /syntax|arrow/.test(edit));
    add(name, steps, { ...readExtensibleProgram(...edits), ...above }, mayNotBuild);
  }
}

function addRecordedSuite(): void {
  planned.push({
    name: 'the solution, on copies of its scenarios',
    entry: `${RECORDING_FOLDER}/labs/${lab.folder}/index.ts`,
    steps: [],
    suite: `${RECORDING_FOLDER}/released/scenarios-${labId}`,
  });
}

addAnswers(await readEdits());
if (lab.lower.length > 0) addOwnLowerLabs();
if (lab.lower.length > 0) addExtensiblePrograms();
addRecordedSuite();
console.log(JSON.stringify({ files: plannedFiles, submissions: planned } satisfies GradingPlan));
