import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { loadKit, findLab } from '../../../labs/run-scenario.ts';
import { mutantFolder, ROOT, solutionEntry } from '../../../course/paths.ts';
import { stepProgress, type GradedScenario } from '../../../engine/parent/score/score.ts';
import { createReport } from '../../../practice/saved/grade-reports.ts';
import { failureSections } from '../../../formats/text/failures.ts';
import { gradeReportLines } from '../../../formats/text/grade-report.ts';
import { rowLines } from '../../../formats/text/grade-lines.ts';
import { computeLabStatus } from '../../../engine/parent/score/lab-status.ts';
import { positionLines } from '../../../formats/text/position-lines.ts';
import { partLines } from '../../../formats/text/score-lines.ts';
import {
  commandLines,
  toAscii,
  createStyle,
  wrapText,
  type TerminalStyle,
} from '../../../formats/text/terminal-style.ts';
import { openOneHost } from '../../support/open-one-host.ts';
import { listUnimplementedParts } from '../../../engine/parent/score/part-state.ts';

const lab = findLab('lab1');
const style = (columns: number, env: Record<string, string> = {}): TerminalStyle =>
  createStyle({ env: { LANG: 'en_GB.UTF-8', ...env }, tty: true, columns, platform: 'linux' });
const plain = (columns: number): TerminalStyle => style(columns, { NO_COLOR: '1' });

const pool = await openOneHost(lab);
afterAll(() => pool.workers.end());

const broken = (mutant: string, only: string) =>
  finishGrade(
    grade({ target: { lab }, entry: path.join(mutantFolder(lab), `${mutant}.ts`), only }, pool),
  );

/** Whether a report line is a command. Commands are never wrapped, however long they are. */
const isCommand = (line: string): boolean => /^ {2}(Replay:|npm run )/.test(line);

test('a failure is explained in its first 20 lines, above the timeline', async () => {
  const result = await broken('rpc-02-new-id-each-try', '1b-lost-reply');
  const lines = failureSections(result, await loadKit('lab1'), plain(80), false)
    .slice(1, 21)
    .filter((line) => !isCommand(line));
  expect(lines.slice(0, lines.indexOf('')).join('\n')).toMatchInlineSnapshot(`
    "✗ one-call-one-id (B2): a client uses the same ID in every request for a call,
      even after a restart.
      c1, at 406.347 ms in 1b-lost-reply
      Two requests for deposit m1 of c1 have different IDs: c1-cu8xcws2r/1 and
      c1-cu8xcws2r/2.
             0.000  c1  sends deposit m1 to bank with ID c1-cu8xcws2r/1
           406.347  c1  sends deposit m1 to bank with ID c1-cu8xcws2r/2
      Injected fault: "reply {receipt: 1, balance: 13} [c1-cu…s2r/1]" from bank to
      c1 is lost, at 2.356 ms.
      Ask yourself: How can a server distinguish a repeated request from a new call?
      Read:    notes/05-exactly-once.md#name-the-call"
  `);
});

test.each([80, 100])('no line of a report is wider than %d columns', async (columns) => {
  const result = await broken('a2-any-reply', '1a-crossed-replies');
  const kit = await loadKit('lab1');
  const lines = result.rows.flatMap((row) => rowLines(row, plain(columns)));
  const nothingElse = { asked: 1, typeErrors: [], fileErrors: [], fixed: [], completed: [] };
  const finished = { result, isOwnCode: true, ...nothingElse };
  lines.push(...gradeReportLines(finished, kit, plain(columns), true));
  // Commands stay on one line so that they can be copied.
  const prose = lines.filter((line) => !isCommand(line));
  expect(prose.filter((line) => line.length > columns)).toEqual([]);
});

test('one scenario is shown for a broken rule, and the others are counted', async () => {
  const entry = path.join(mutantFolder(lab), 'c1-tells-then-saves.ts');
  const result = await finishGrade(grade({ target: { lab }, entry, seeds: 1 }, pool));
  const kit = await loadKit('lab1');
  const reported = (verbose: boolean): string[] =>
    failureSections(result, kit, plain(100), verbose);
  const headlines = (lines: readonly string[]): string[] =>
    lines.filter((line) => line.startsWith('✗ saves-before-replying'));
  const failed = result.rows.filter(({ verdict }) => verdict === 'fail');
  const later = listUnimplementedParts(result.parts);
  const others = failed.filter(({ part }) => !later.has(part)).length - 1;
  expect(others).toBeGreaterThan(1);
  expect(headlines(reported(false))).toHaveLength(1);
  expect(reported(false)).toContainEqual(
    expect.stringContaining(`and in ${others} more scenarios`),
  );
  expect(headlines(reported(true))).toHaveLength(failed.length);
});

test("the first failure shown belongs to the student's current step", async () => {
  const entry = path.join(ROOT, 'grader/labs/lab1-rpc/starting-points/b2-given-server.ts');
  const result = await finishGrade(grade({ target: { lab }, entry, seeds: 1 }, pool));
  const [, first = ''] = failureSections(result, await loadKit('lab1'), plain(100), false);
  const here = /(\w\d) [^✓]* ← you are here/.exec(
    positionLines(computeLabStatus(result), plain(100)).join(' '),
  )?.[1];
  expect(first).toContain(`(${here}): `);
});

test("a violation detected long after its proof shows the proof's events", async () => {
  const result = await broken('a11-no-jitter', '1a-herd');
  const kit = await loadKit('lab1');
  const short = failureSections(result, kit, plain(100), false, 'short').join('\n');
  expect(short, 'a long timeline is left to the replay').not.toContain('!!');
  const text = failureSections(result, kit, plain(100), false, 'whole').join('\n');
  expect(text.match(/^! .* request deposit/gm)).toHaveLength(2);
  expect(text.match(/^ .* request deposit/gm)?.length).toBeGreaterThan(10);
});

test('missed coverage is explained only if no rule is broken', async () => {
  const result = await broken('a2-any-reply', '1a-crossed-replies');
  const kit = await loadKit('lab1');
  const failure = { text: 'That never happened.', places: [] };
  const vacuous = result.rows.map((row) => ({ ...row, verdict: 'vacuous' as const, failure }));
  const report = (rows: typeof result.rows): string =>
    failureSections({ ...result, rows }, kit, plain(100), false).join('\n');
  expect(report(vacuous)).toContain('That never happened.');
  expect(report([...vacuous, ...result.rows])).not.toContain('That never happened.');
});

test("the part's other broken rules are listed once, but not other parts'", async () => {
  const result = await broken('a2-any-reply', '1a-crossed-replies');
  const [row] = result.rows as [GradedScenario];
  const breaking = (id: string, step: string, rule: string): GradedScenario => {
    const violation = { rule, node: 'c1', at: 1, text: `It shows in ${step}.`, proof: [] };
    const failure = { places: [], violation, trace: { run: {}, tail: [] } };
    const fields = { id, part: step.charAt(0), steps: [step], failure };
    return { ...row, ...fields } as unknown as GradedScenario;
  };
  const rows = [
    row,
    breaking('1a-same-step', 'A1', 'ends-by-deadline'),
    breaking('1a-one', 'A3', 'keeps-trying'),
    breaking('1a-two', 'A4', 'keeps-trying'),
    breaking('1a-three', 'A4', 'backs-off'),
    breaking('1b-four', 'B2', 'at-most-once'),
  ];
  const kit = await loadKit('lab1');
  const listOthers = (detail = 'explained'): string[] =>
    failureSections({ ...result, rows }, kit, plain(100), false, detail).filter((line) =>
      line.includes('Also failing'),
    );
  const others = [
    '  Also failing: ends-by-deadline in 1a-same-step: It shows in A1.',
    '  Also failing: keeps-trying in 1a-one: It shows in A3.',
    '  Also failing: backs-off in 1a-three: It shows in A4.',
  ];
  expect(listOthers('whole')).toEqual(others);
  expect(listOthers()).toEqual(others.slice(0, 2));
});

test('passing scenarios are listed for a single part, but not for a whole lab', () => {
  const rows = [{ id: '1a-first-call', title: 'a call returns.', verdict: 'pass', seeds: {} }];
  const both = [...rows, { ...rows[0], id: '1a-no-reply' }] as unknown as GradedScenario[];
  const parts = lab.parts.map((part) => ({ part, rows: both, score: 0, of: 0 }));
  const list = (some: typeof parts): string =>
    partLines({ parts: some }, plain(100), false).join('\n');
  expect(list(parts.slice(0, 1))).toMatch(/✓ .* 1a-first-call/);
  expect(list(parts)).not.toContain('1a-first-call');
});

test('rows stay aligned if a scenario is worth half a point', () => {
  const row = { id: '1a-x', title: 'it holds.', verdict: 'pass', seeds: {} };
  const rows = [0.5, 1].map((points) => ({ ...row, points, score: points }));
  const part = { part: lab.parts[0], rows, score: 1.5, of: 1.5 };
  const [, half, whole] = partLines({ parts: [part] }, plain(100), false);
  expect(half).toContain(' 0.5/0.5 ');
  expect(whole.indexOf('1a-x')).toBe(half.indexOf('1a-x'));
});

test('grading one step judges no other, even if a scenario covers both', async () => {
  const part = lab.parts.find(({ id }) => id === 'D');
  const target = { lab, ...(part && { part }), step: 'D3' };
  const { rows } = await finishGrade(grade({ target, entry: solutionEntry(lab), seeds: 1 }, pool));
  const judged = stepProgress(lab, rows).filter(({ done }) => done !== undefined);
  expect(judged.map(({ step }) => step)).toEqual(['D3']);
});

test('a terminal and JSON show the same run of a failure', async () => {
  const entry = path.join(ROOT, 'grader/labs/lab1-rpc/starting-points/b2-given-server.ts');
  const kit = await loadKit('lab1');
  const options = { target: { lab }, entry, only: '1b-swarm', shrinkWith: kit };
  const result = await finishGrade(grade(options, pool));
  const { proof = [], text, at } = createReport(result).scenarios[0]?.failure ?? {};
  const shown = failureSections(result, kit, plain(100), false).join('\n');
  const words = shown.replaceAll(/\s+/g, ' ');
  expect(proof.length).toBeGreaterThan(0);
  for (const one of proof) expect(words).toContain(`${one.at.toFixed(3)} ${one.node} ${one.text}`);
  expect(words).toContain(text);
  expect(words).toContain(`at ${at} ms in 1b-swarm`);
});

test('color is used only when enabled', () => {
  expect(style(100).red('x')).not.toBe('x');
  expect(plain(100).red('x')).toBe('x');
  expect(createStyle({ env: {}, tty: false, columns: undefined, platform: 'linux' }).red('x')).toBe(
    'x',
  );
  expect(
    createStyle({
      env: { FORCE_COLOR: '1' },
      tty: false,
      columns: undefined,
      platform: 'linux',
    }).red('x'),
  ).not.toBe('x');
});

test('lines are rewritten only on a terminal outside CI', () => {
  expect(style(100).canRewriteLine).toBe(true);
  expect(style(100, { CI: 'true' }).canRewriteLine).toBe(false);
  expect(createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' }).canRewriteLine).toBe(
    false,
  );
});

test('a terminal without UTF-8 gets ASCII', () => {
  expect(
    createStyle({ env: { LC_ALL: 'C' }, tty: true, columns: 80, platform: 'linux' }).unicode,
  ).toBe(false);
  // oxlint-disable-next-line no-control-regex -- the range is all of ASCII
  expect(toAscii('✓ 3/3 … → ■ “said”')).toMatch(/^[\u0000-\u007F]+$/);
});

test('prose wraps at word boundaries', () => {
  expect(wrapText('one two three', 9, '  ')).toEqual(['  one two', '  three']);
  const reset = wrapText('Type npm run reset lab5 -- --yes to begin again.', 30);
  expect(reset).toEqual(['Type', 'npm run reset lab5 -- --yes to', 'begin again.']);
  expect(commandLines('  See it: ', 'npm run fix lab1', 20)).toEqual([
    '  See it:',
    '  npm run fix lab1',
  ]);
});
