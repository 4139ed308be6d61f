import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, test } from 'vitest';
import { ROOT } from '../../../../course/paths.ts';
import { collectOutput, Course } from '../../../support/cli/bad-input/course.ts';
import { ENDED, SUBMISSIONS, type PrintedGrade, type BadSubmission } from './submissions.ts';

const TSX = pathToFileURL(path.join(ROOT, 'node_modules/tsx/dist/loader.mjs')).href;

async function print(
  course: Course,
  groups: readonly [string, readonly BadSubmission[]][],
): Promise<PrintedGrade[]> {
  const script = 'grader/tests/commands/cli/bad-input/grade-them.ts';
  const child = course.node([`--import=${TSX}`, course.path(script)]);
  child.stdin?.end(JSON.stringify(groups.flatMap(([, all]) => all)));
  const { out } = await collectOutput(child);
  return JSON.parse(out.slice(out.indexOf('['))) as PrintedGrade[];
}

const courses = [new Course().shorten().shortenTimeout(), new Course().shorten()] as const;

/** Grades two groups concurrently, so that one can proceed while the other waits for timeouts. */
async function printAll(): Promise<ReadonlyMap<string, readonly PrintedGrade[]>> {
  const groups = Object.entries(SUBMISSIONS);
  const endless = groups.filter(([heading]) => heading === ENDED);
  const rest = groups.filter(([heading]) => heading !== ENDED);
  const printed = await Promise.all([print(courses[0], endless), print(courses[1], rest)]);
  const byName = new Map(printed.flat().map((one) => [one.name, one]));
  return new Map(
    groups.map(([heading, all]) => [heading, all.flatMap(({ name }) => byName.get(name) ?? [])]),
  );
}

const THROWN = [
  '  ✗  0/3  1a-first-call          ' +
    'on a quiet network, a call returns the reply to its own… · no-throw',
  '  ✗ no-throw (A1): your program threw an error.',
];
const REPLAY = '    Replay:  npm run replay 1a-first-call';

/** Opening and closing lines that many reports share. The snapshot replaces them with a name. */
const FRAMES: readonly { name: string; first: string[]; last: string[] }[] = [
  {
    name: 'thrown in the call',
    first: [...THROWN, '    c1, at 0 ms in 1a-first-call'],
    last: ['    at labs/lab1-rpc/client.ts:6 (call)', REPLAY],
  },
  { name: 'thrown', first: THROWN, last: [REPLAY] },
  { name: 'not run', first: [], last: ['    Nothing could be run. Fix this and grade again.'] },
];

function formatBlock({ name, code, rows, said }: PrintedGrade): string {
  const lines = [...rows, ...said.map((line) => `  ${line}`)];
  const frame = FRAMES.find(({ first, last }) =>
    isDeepStrictEqual([...first, ...lines.slice(first.length, -last.length), ...last], lines),
  );
  if (!frame) return [`• ${name}  (exit ${code})`, ...lines].join('\n');
  const rest = lines.slice(frame.first.length, -frame.last.length);
  return [`• ${name}  (exit ${code}, ${frame.name})`, ...rest].join('\n');
}

describe('bad submissions', () => {
  let all: ReadonlyMap<string, readonly PrintedGrade[]>;
  let each: readonly PrintedGrade[];
  beforeAll(async () => {
    all = await printAll();
    each = [...all.values()].flat();
  });

  test('each report matches the snapshot', async () => {
    const table = [...all].map(
      ([heading, printed]) =>
        `${heading}\n${'='.repeat(heading.length)}\n\n${printed.map(formatBlock).join('\n\n')}\n`,
    );
    await expect(table.join('\n\n')).toMatchFileSnapshot('submissions.txt');
  });

  test('every bad submission is graded, and fails', async () => {
    const names = Object.values(SUBMISSIONS).flatMap((some) => some.map(({ name }) => name));
    const graded = each.map(({ name, code }) => `${name}: ${code}`);
    expect(graded).toEqual(names.map((name) => `${name}: 1`));
  });

  /**
   * These submissions fail on a rule violation, so their reports are longer and include a proof.
   */
  const BY_RULE = [
    'a promise that never settles',
    'an outcome that never resolves',
    'endless sleeps',
    'endless zero-length sleeps',
  ];

  test('each report has at most six lines, and mentions no grader internals', async () => {
    for (const { name, said } of each) {
      // Showing the program's output takes five more lines: a title, three prints and a command.
      const printLines = name === '100,000 lines of log' ? 5 : 0;
      if (!BY_RULE.includes(name)) expect(said.length - printLines, name).toBeLessThanOrEqual(6);
      expect(said.join('\n'), name).not.toMatch(
        /node_modules|host\.mjs|submission\.js|\/tmp|file:/,
      );
    }
  });

  /** Failures without a source line, such as a pending promise or a thrown string. */
  const NOWHERE = [
    'the entry is missing',
    'a string is thrown',
    'an object is thrown',
    'a promise that never settles',
    'an outcome that never resolves',
    'endless sleeps',
  ];

  test("each report points to the line in the student's code", async () => {
    const without = each
      .filter(({ said }) => !/labs\/lab1-rpc\/(client|index)\.ts:\d+/.test(said.join('\n')))
      .map(({ name }) => name);
    expect(without).toEqual(NOWHERE);
  });
});
