/** Builds a failed grade whose sections have any given size, for testing a report's layout. */
import { scoreParts } from '../../engine/parent/score/score.ts';
import { readSuite } from '../../engine/parent/scenarios/suite.ts';
import type { FinishedGrade } from '../../formats/text/finished-grade.ts';
import { findLab } from '../../labs/run-scenario.ts';

export type FailureSizes = Record<
  'words' | 'events' | 'lines' | 'frames' | 'faults' | 'errors',
  number
>;

const FILE = 'labs/lab1-rpc/client.ts';
const repeat = <T>(length: number, create: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => create(index));

function createFailure(rule: string, { words, events, lines, frames, faults }: FailureSizes) {
  const text = (name: string): string => `${name} ${'word '.repeat(words)}ends.`;
  let funcIndex = 0;
  const createRun = (name: string) => {
    const first = 10 + 100 * funcIndex;
    const ran = repeat(lines, (i) => ({
      line: first + i,
      text: text('code'),
      values: text('value'),
      // The functions that are created first ran last, and their first lines last of all.
      order: -first - i,
      isDeciding: true,
      needsValues: true,
    }));
    return { name, file: FILE, funcIndex: funcIndex++, line: first, parameters: [], lines: ran };
  };
  const excerpt = { node: 'c1', at: 1, event: text('event'), frames: [] };
  const stack = repeat(frames, (i) => createRun(`function${i}`));
  const runs = repeat(lines, (i) => createRun(`function${frames + i}`));
  const proof = repeat(events, (at) => ({ at, node: 'c1', text: text(`event${at}`) }));
  const tail = repeat(events, (at) => ({ type: 'say', at, node: 'c1', text: text(`print${at}`) }));
  const call = { outcome: 'timed-out', reason: '', node: 'c1', to: 'bank', count: 2, at: 1 };
  return {
    violation: { rule, node: 'c1', at: 1, text: `${text('c1 fails')} Why is that?`, proof },
    places: [],
    savedPath: '.grades/failures/1a-first-call.json',
    trace: { run: { digest: '' }, tail, eventCount: events },
    scriptFaults: repeat(faults, (i) => ({ kind: 'crash', fault: text(`crash ${i}`) })),
    failedCalls: repeat(faults, (i) => ({ ...call, method: `Method${i}`, text: text('call') })),
    code: [
      { ...excerpt, frames: stack, runs },
      { ...excerpt, relation: 'sender', runs: [createRun('sender')] },
    ],
  };
}

const RULES = ['own-reply', 'keeps-trying', 'answers-eventually'];

/** Every scenario of Lab 1's part A fails, on one of three rules. */
export async function createLongFailure(sizes: FailureSizes): Promise<FinishedGrade> {
  const lab = findLab('lab1');
  const suite = (await readSuite(lab)).filter(({ part }) => part.id === 'A');
  const rows = suite.map(({ id, scenario: { title, note, points } }, index) => ({
    id,
    title,
    note,
    points,
    part: 'A',
    steps: ['A5'],
    score: 0,
    verdict: 'fail',
    seeds: { asked: 1, ran: 1, passed: 0 },
    failure: createFailure(RULES[index % RULES.length], sizes),
  }));
  const message = 'wrong '.repeat(sizes.words);
  const error = { file: FILE, line: 1, column: 1, message, source: 'code' };
  return {
    result: {
      lab,
      rows,
      parts: scoreParts(lab, rows, suite),
      remarks: ['remark '.repeat(sizes.words)],
    },
    isOwnCode: true,
    asked: rows.length,
    typeErrors: repeat(sizes.errors, () => error),
    fileErrors: [],
    fixed: repeat(sizes.events, (i) => `1a-fixed-${i}`),
    completed: [],
  };
}
