import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { UNHANDLED_REJECTION } from '#harness';
import { describeThrown } from '../../../../engine/run/verdict.ts';
import { judgeScenario } from '../../../../engine/parent/score/score.ts';
import type { TaskRunner } from '../../../../engine/parent/pool/host-pool.ts';
import { ROOT, solutionEntry, studentEntry } from '../../../../course/paths.ts';
import { openSubmission, type Program } from '../../../../engine/parent/submission/submission.ts';
import { addEvidence } from '../../../../engine/parent/explain/add-evidence.ts';
import { addProbes } from '../../../../engine/host/probes/add-probes.ts';
import {
  findEvidenceLines,
  findEvidenceTurns,
} from '../../../../engine/parent/evidence/evidence.ts';
import { tryRecording } from '../../../../engine/parent/explain/record-execution.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { proofCodeLines } from '../../../../formats/text/code-lines.ts';
import { selectReportCode } from '../../../../engine/parent/evidence/code-excerpts.ts';
import { codeHintLines } from '../../../../formats/text/code-hint-lines.ts';
import { reportCodeLines } from '../../../../formats/text/report-code-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { view } from '../../../../labs/lab3-raft/view.ts';
import { findLab, loadKit } from '../../../../labs/run-scenario.ts';
import { findRowCode } from '../../../../viewer/run/row-code.ts';
import { readSampleProgram } from '../../../support/sample-program.ts';
import { ViewerState } from '../../../../viewer/run/viewer-state.ts';
import { toRecordedRun } from '../../../../viewer/run-document.ts';
import { createHostInProcess } from '../../../support/host-in-process.ts';
import { createSharedFolder } from '../../../support/temp-folder.ts';
import { editSources } from '../../../../tools/edit-source.ts';

const raft = findLab('lab3');
const kit = await loadKit(raft.id);
const suite = await readSuite(raft);
const scenarios = Object.fromEntries(suite.map(({ id, scenario }) => [id, scenario]));
const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
const inbox = createSharedFolder('recording-');

const runner = createHostInProcess(kit, scenarios);

/** Builds a student's Raft in a temporary folder: the sample program with one edit. */
async function writeRaft(from: string, to: string): Promise<Program> {
  const folder = fs.mkdtempSync(`${inbox}/raft-`);
  for (const [file, text] of Object.entries(editSources(readSampleProgram(raft), from, to))) {
    fs.writeFileSync(path.join(folder, path.basename(file)), text);
  }
  return (await openSubmission(raft, path.join(folder, 'index.ts'))).program;
}

/** Runs three seeds, and returns the first failure with its code recording. */
async function fail(program: Program, id: string, addsDiagnosticRules = false) {
  const seeds = [1, 2, 3].map((number) => ({ number, seed: `seed ${number}` }));
  const settings = { keepGoing: false, rerunRate: 0, tailSize: 400, addsDiagnosticRules };
  const task = { scenario: id, seeds, ...settings };
  const settled = await runner.run(program, { type: 'run', ...task });
  const entry = suite.find((one) => one.id === id);
  assert(entry);
  const judged = judgeScenario(entry, seeds, false, settled, program.mapStack);
  const row = await addEvidence(judged, program, runner, 'tail');
  const { violation, trace, recordings, evidenceLines = [], code = [] } = row.failure ?? {};
  assert(violation && trace && recordings?.trace);
  const text = proofCodeLines(recordings.trace, violation, style).join('\n');
  return { judged, trace, recording: recordings.trace, evidenceLines, code, text };
}

const readLine = ({ file, line }: { file: string; line: number }): string | undefined =>
  fs.readFileSync(path.resolve(ROOT, file), 'utf8').split('\n')[line - 1]?.trim();

const forgetful = await writeRaft('this.votedFor = args.candidateId;', '');

test('a reply delayed by a save has its line, and conditions show their values', async () => {
  const { evidenceLines, text, recording } = await fail(forgetful, '3a-one-vote');
  const votes = evidenceLines.filter((place) => place.text.startsWith('votes for'));
  const reply = ['replied', 'return { term: this.currentTerm, voteGranted };'];
  expect(votes.map((place) => [place.verb, readLine(place)])).toEqual([reply, reply]);
  expect(text).toMatch(/votedFor === candidateId\);\s+« (\d) === \1: true; null === null: true/);
  expect(text).toMatch(/^ {4}- +\d+ +this\.votedFor = null;$/m);
  const files = recording.functions.map(({ file }) => path.basename(file));
  expect(files.filter((file) => raft.given.includes(file))).toEqual([]);
});

test("the code of a proof's focus comes first", async () => {
  const { trace, recording, code } = await fail(forgetful, '3a-one-vote');
  const { violation } = trace.run;
  const row = violation?.proof.find(({ text }) => text.startsWith('votes for'));
  assert(violation && row);
  const proof = [...violation.proof, { ...row, isFocus: true } as const];
  expect(code[0]?.at).toBeGreaterThan(row.at);
  expect(selectReportCode(recording, { ...violation, proof })[0]?.at).toBeLessThanOrEqual(row.at);
});

test('a row that cites no event has no source line', async () => {
  const { evidenceLines, recording } = await fail(forgetful, '3a-one-vote');
  expect(findEvidenceLines(recording, evidenceLines)).toHaveLength(evidenceLines.length);
  const uncited = evidenceLines.map(({ at, node, text }) => ({ at, node, text }));
  expect(uncited.length).toBeGreaterThan(0);
  expect(findEvidenceLines(recording, uncited)).toEqual([]);
});

test("a proof event isn't merged with a later one that has different values", async () => {
  const { trace, recording } = await fail(forgetful, '3a-one-vote');
  const { violation } = trace.run;
  assert(violation);
  const [last] = findEvidenceTurns(recording, violation).slice(-1);
  assert(last);
  const countCalls = (visits: typeof last.visits): number => {
    const turns = [{ ...last, at: 0, visits, effects: [] }, last];
    const proof = turns.map(({ node, at }) => ({ node, at, text: '' }));
    const lines = proofCodeLines({ ...recording, turns }, { ...violation, proof }, style);
    return lines.filter((line) => /^ {4}>/.test(line)).length;
  };
  const others = last.visits.map((visit) => ({ ...visit, values: ['other'] }));
  expect(countCalls(others)).toBeGreaterThan(countCalls(last.visits));
});

test('a recording only adds source lines, and is dropped if the run diverges', async () => {
  const { judged, evidenceLines, code, trace } = await fail(forgetful, '3a-one-vote');
  const placed = await addEvidence(judged, forgetful, runner, 'proof');
  expect(placed).toEqual({
    ...judged,
    failure: { ...judged.failure, evidenceLines, code, failedCalls: [], longWaits: [] },
  });
  const told = { scenario: judged.id, seed: 'another seed', studentLabs: [] };
  expect(await tryRecording(runner, forgetful, told, trace.run, 'proof')).toBe('differs');
});

test('a turn links to the turns that sent its message and began its wait', async () => {
  const program = await writeRaft('count > servers / 2', 'count > 1 && servers > 0');
  const { recording, trace, text, code } = await fail(program, '3a-minority');
  const reply = recording.turns.findLast(({ cause }) => cause?.text.includes('granted'));
  const voter = recording.turns[reply?.sender ?? -1];
  expect(voter?.cause?.text).toContain(`receives from ${reply?.node}: RequestVote`);
  expect(reply?.resumes).toEqual([voter?.sender]);
  assert(trace.run.violation);
  const report = reportCodeLines(code, style, 20, false);
  expect(report.join('\n')).toMatch(/^ {4}isMajority, .*\n.*count > 1[^«]*« 2 > 1: true/m);
  expect(report.length).toBeLessThanOrEqual(20);
  const hint = codeHintLines(recording, trace.run.violation, style);
  expect(hint.join('\n')).toContain('count > 1');
  expect(hint.length).toBeLessThanOrEqual(170);
  const listFunctions = (lines) =>
    lines.flatMap((line) => /^ {4}(\S.*), \S+:\d+/.exec(line)?.[1] ?? []);
  const [reported, hinted] = [report, hint].map(listFunctions);
  const events = hint.flatMap((line) => /^ {2}\S.*( at \d.*)/.exec(line)?.[1] ?? []);
  expect(events.length).toBeGreaterThan(1);
  expect(events, 'and has each event once').toEqual([...new Set(events)]);
  expect(hinted).toEqual(expect.arrayContaining(reported));
  expect(text).toContain('count > 1');
});

test('a stopped host reports whether the program or the run was too large', async () => {
  const told = { scenario: '3a-one-vote', seed: '', studentLabs: [] };
  const stop = (type: string, program: Program) => {
    const run: TaskRunner['run'] = async (bundle, task) =>
      task.type === type ? ({ kind: 'hung' } as never) : runner.run(bundle, task);
    return tryRecording({ run }, program, told, { digest: '' }, 'proof');
  };
  const uninstrumented = { ...forgetful, readStudentSource: () => forgetful.readStudentSource() };
  expect(await stop('probe', uninstrumented)).toBe('too-large');
  expect(await stop('record', forgetful)).toBe('too-long');
});

test("probes don't change error messages, even of caught errors", async () => {
  const slip = 'const [first] = Math.abs(1) as never;';
  const caught = `try { ${slip} } catch (e) { const text = String(e); this.env.trace(text); }`;
  const program = await writeRaft('this.votedFor = args.candidateId;', `{ ${caught} ${slip} }`);
  const { text, trace } = await fail(program, '3a-one-vote');
  expect(text).not.toContain('$$');
  expect(text.replaceAll(/\s+/g, ' ')).toContain(trace.run.violation?.text);
});

test.each([
  ['a late iteration', '', 'for (let i = 0; i < 30; i++) read(i);'],
  [
    'a task, while later tasks succeed',
    'async',
    "for (const i of [1, 20, 2]) this.env.spawn('t', () => read(i));",
  ],
])('an exception shows the values of the call that threw: %s', async (_, modifier, calls) => {
  const slip = [
    'const rows = Array.from({ length: 20 }, (_, n) => ({ n }));',
    `const read = ${modifier} (index: number) =>`,
    '  rows[index]!.n;',
    calls,
  ];
  const program = await writeRaft('this.votedFor = args.candidateId;', slip.join('\n'));
  const { code, text } = await fail(program, '3a-one-vote');
  const [top, caller] = reportCodeLines(code, style, 20).join('\n').split('called from');
  expect(top).toMatch(/Code that threw at .* RequestVote[^]*read, [^]*« index = 20\n/);
  expect(top).toMatch(/rows\[index\]!\.n;\s+« rows\[index\] = undefined/);
  expect(top).not.toContain('returns');
  expect(caller).toContain('read(i)');
  expect(text).toMatch(/> +\d+ +rows\[index\]/);
});

test('an unhandled rejection gets advice about promises only if it may be deliberate', () => {
  const event = { type: 'bug', at: 0, node: 'n1', life: 1, where: UNHANDLED_REJECTION } as const;
  const describe = (name: string): string =>
    describeThrown({ ...event, error: { name, message: 'oops', stack: '' } });
  for (const name of ['TypeError', 'AssertionError', 'NotPlainError'])
    expect(describe(name)).toMatch(/: oops$/);
  expect(describe('Error')).toContain('Fix the cause');
});

test('an error from changing frozen data says to copy the data', () => {
  const event = { type: 'bug', at: 0, node: 'n1', life: 1, where: 'a handler' } as const;
  const describe = (message: string): string =>
    describeThrown({ ...event, error: { name: 'TypeError', message, stack: '' } });
  expect(describe('Cannot add property 1, object is not extensible')).toMatch(/frozen, so copy it/);
  expect(describe('Cannot read properties of undefined')).not.toContain('frozen');
});

test('a stuck node shows a task that has ended, and each message shows its code', async () => {
  const program = await writeRaft(') this.startElection();', ') return this.startElection();');
  const { text, trace, recording } = await fail(program, '3a-lost-votes');
  const [, waits] = text.split(/tasks last waited|Other events before/);
  expect(waits).toMatch(/ watchForSilence, \S+\n +No task is waiting here now\./);
  expect(waits).toMatch(/^ +>.* return this\.startElection/m);
  const { run } = new ViewerState([toRecordedRun('', trace, recording)], view);
  const sends = run.moments.flatMap(({ event }, i) =>
    event.type === 'send' && run.rowOf[i] !== -1 ? [{ event, row: run.rowOf[i] ?? -1 }] : [],
  );
  expect(sends.length).toBeGreaterThan(2);
  for (const { event, row } of sends)
    expect(findRowCode(recording, run, row).turns.map(({ node }) => node)).toEqual([event.node]);
  expect(findRowCode(recording, run, run.rows.length - 1).waitingNodes[0]).toBe(
    trace.run.violation?.node,
  );
});

test('a diagnostic rule for a vacuous scenario also shows code', async () => {
  const guard = 'if (index <= this.log.lastIncludedIndex';
  const program = await writeRaft(`${guard} || index >`, `${guard} + 1 || index >`);
  const { trace, text } = await fail(program, '3d-edge', true);
  expect(trace.run.violation?.rule).toBe('takes-snapshots');
  expect(text).toMatch(/lastIncludedIndex \+ 1 .*\s+« (\d+) <= \1: true/);
});

test('among simultaneous calls, a proof row shows the code of the one it cites', () => {
  const turns = ['m1', 'm2', 'm3', 'm4'].map((name) => ({
    node: 'c1',
    at: 5,
    cause: { event: name, text: `c1: asked: deposit ${name}` },
    visits: [],
    effects: [],
  }));
  const recording = { functions: [], sites: [], turns, completeFrom: 0, waits: [], isStuck: false };
  const proof = [{ node: 'c1', at: 5, text: 'deposit m4', event: 'm2' }];
  expect(findEvidenceTurns(recording, { node: 'bank', at: 9, proof })).toEqual([turns[1]]);
});

test('our solutions, mutants, given files and dependencies get no probes', async () => {
  const listFiles = async (...program: Parameters<typeof openSubmission>): Promise<string[]> => {
    const { code, readStudentSource } = (await openSubmission(...program)).program;
    return [...new Set(addProbes(code, readStudentSource()).functions.map(({ file }) => file))];
  };
  const kv = findLab('lab4');
  const written = kv.parts.flatMap(({ files }) => files.map((file) => `labs/${kv.folder}/${file}`));
  const probed = await listFiles(kv, studentEntry(kv), 'solution');
  expect(probed).toContain('labs/lab4-kv/replica.ts');
  expect(written).toEqual(expect.arrayContaining(probed));
  expect(await listFiles(raft, solutionEntry(raft))).toEqual([]);
  const alternate = path.join(ROOT, 'grader/labs/lab3-raft/alternates/minimal/index.ts');
  expect(await listFiles(raft, alternate)).toEqual([]);
});

test("student files in a dependency are distinguished from the graded lab's", async () => {
  const kv = findLab('lab4');
  const { files } = (
    await openSubmission(kv, studentEntry(kv), 'mine')
  ).program.readStudentSource();
  const labs = files.flatMap((one) =>
    one ? `${path.dirname(one.file)} ${one.isInDependency}` : [],
  );
  expect(new Set(labs)).toEqual(new Set(['labs/lab3-raft true', 'labs/lab4-kv undefined']));
});

test('the bounds of Math.max and a numeric condition are shown with their names', async () => {
  const slip = [
    'const p = { match: 4, next: 0 };',
    'p.next = Math.max(p.match + 1, 2);',
    'p.next = args.lastLogIndex - args.lastLogTerm || 1;',
  ];
  const program = await writeRaft('this.votedFor = args.candidateId;', `{${slip.join('\n')}}`);
  const { text } = await fail(program, '3a-one-vote');
  expect(text).toContain('« p.match: 4; p.next = 5');
  expect(text).toContain('« args.lastLogIndex - args.lastLogTerm: 0;');
});
