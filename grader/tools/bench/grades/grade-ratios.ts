/**
 * Times typical grading runs, most of them relative to an uncached run of the solution.
 *
 * Each case runs the real command in a temporary copy of the course, with `--jobs 1`, and measures
 * the CPU time of all its processes. That needs a POSIX shell. The time excludes npm's startup and
 * the one-time bundling after a course update. It also excludes the type checker, which runs just
 * for the files in labs/.
 *
 * The `explained` cases stop at the early explanation. A mutant isn't a student's code, so they
 * don't include recording which lines ran. A bug in a later part, or one that only a later seed
 * finds, is explained later than these.
 */
import { findLab } from '../../../labs/run-scenario.ts';
import { CourseCopy } from './course-copy.ts';

/** A grading command to time. Its output must match `prints`, to confirm it's the right case. */
type MeasuredGrade = {
  readonly args: readonly string[];
  readonly prints: RegExp;
  /** Stop the command as soon as its output matches `prints`. */
  readonly isInterrupted?: true;
};

type GradeCase = {
  readonly title: string;
  readonly grade: MeasuredGrade;
  readonly against: MeasuredGrade;
  /** Reuse the cached results of the baseline, which has the same arguments. */
  readonly isRepeated?: true;
  /** The maximum allowed ratio. */
  readonly limit: number;
};

const FULL_SCORE = /^[^:\n]+: ([1-9]\d*)\/\1\b/m;
const gradeSolution = (target: string): MeasuredGrade => ({
  args: [target, '--solution'],
  prints: FULL_SCORE,
});
const [LAB2, LAB3, LAB4B] = [gradeSolution('lab2'), gradeSolution('lab3'), gradeSolution('lab4b')];

const RL_01 = 'grader/labs/lab3-raft/mutants/rl-01-counts-replicas-of-old-terms.ts';
const LIVELOCK = 'grader/labs/lab2-mapreduce/mutants/mr-16-lost-output-stays-lost.ts';
const STAYS_LONG = 'grader/labs/lab4-kv/mutants/c1-restore-merges.ts';
const DUEL = 'grader/tests/support/odd-programs/duels.ts';
/** This mutant fails only after hundreds of calls, and its failing run barely shrinks. */
const GHOST = 'grader/labs/lab4-kv/mutants/b2-numbers-up-to-256.ts';
const HANG = 'grader/tests/support/odd-programs/hangs-when-used.ts';
/** A renamed copy of the reference Raft, so that the grader monitors it as it would a student's. */
const OWN_RAFT = 'solutions/lab3-raft/own.ts';

const NO_SNAPSHOTS = 'unfinished/lab4-kv/index.ts';
const OFFICIAL = ['--salt', 'a salt for the benchmark', '--format', 'gradescope'];

const LATE_VOTE = 'grader/labs/lab3-raft/mutants/re-10-vote-of-an-old-election.ts';
const FROZEN_READ = 'grader/labs/lab5-sharding/mutants/b3-frozen-shard-is-read.ts';

/** Measures how soon a failure is explained, relative to the time for the whole grading run. */
function timeExplanation(lab: string, entry: string): Omit<GradeCase, 'title'> {
  const args = [lab, '--entry', entry];
  return {
    grade: { args, prints: /^… \| +Replay:/m, isInterrupted: true },
    against: { args, prints: /^ +Replay: /m },
    limit: 0.4,
  };
}

export const GRADE_CASES: Readonly<Record<string, GradeCase>> = {
  failing: {
    title: 'a failing grade (Lab 3, rl-01)',
    grade: { args: ['lab3', '--entry', RL_01], prints: /^ +Replay: /m },
    against: LAB3,
    limit: 0.7,
  },
  livelock: {
    title: 'a program that livelocks (Lab 2, mr-16)',
    grade: { args: ['lab2', '--entry', LIVELOCK], prints: /^✗ finishes/m },
    against: LAB2,
    limit: 1.5,
  },
  'long-failure': {
    title: 'a failure that stays long (4c-short-log, c1-restore-merges)',
    grade: { args: ['4c-short-log', '--entry', STAYS_LONG], prints: /^ +Replay: .*\.json/m },
    against: gradeSolution('4c-short-log'),
    limit: 3,
  },
  duel: {
    title: 'leaders that duel without a pause (part 7C)',
    grade: { args: ['lab7c', '--entry', DUEL], prints: /the nodes sent/ },
    against: gradeSolution('lab7c'),
    limit: 3,
  },
  ghost: {
    title: 'a failure after hundreds of calls (part 4B, b2-numbers-up-to-256)',
    grade: { args: ['lab4b', '--entry', GHOST], prints: /ms in 4b-ghost/ },
    against: LAB4B,
    limit: 3,
  },
  hang: {
    title: 'a program that hangs (Lab 3, a loop in propose)',
    grade: { args: ['lab3', '--entry', HANG], prints: /the program was stopped/ },
    against: LAB3,
    limit: 1,
  },
  'first-failure': {
    title: 'until the first failure is on the screen (Lab 3, rl-01)',
    grade: { args: ['lab3', '--entry', RL_01], prints: /grading: \S+ breaks/, isInterrupted: true },
    against: LAB3,
    limit: 0.25,
  },
  'explained-3': {
    title: 'until a failure is explained, against its whole grade (Lab 3, re-10)',
    ...timeExplanation('lab3', LATE_VOTE),
  },
  'explained-5': {
    title: 'the same for Lab 5 (b3-frozen-shard-is-read)',
    ...timeExplanation('lab5', FROZEN_READ),
  },
  again: {
    title: 'an unchanged program again (Lab 3)',
    grade: LAB3,
    against: LAB3,
    isRepeated: true,
    limit: 0.1,
  },
  'not-started': {
    title: '"not started" (Lab 3)',
    grade: { args: ['lab3'], prints: /^Not started/m },
    against: LAB3,
    limit: 0.04,
  },
  'own-raft': {
    title: 'part 4B on a student’s own Raft',
    grade: { ...LAB4B, args: [...LAB4B.args, '--base', OWN_RAFT] },
    against: LAB4B,
    limit: 1.4,
  },
  unfinished: {
    title: 'an official grade of a store that never snapshots (Lab 4, the answer to B4)',
    grade: { args: ['lab4', '--entry', NO_SNAPSHOTS, ...OFFICIAL], prints: /"score": 70\b/ },
    against: { args: ['lab4', '--solution', ...OFFICIAL], prints: /"score": 100\b/ },
    limit: 2,
  },
  project: {
    title: 'a passing grade of Lab 7, against one of Lab 3',
    grade: gradeSolution('lab7'),
    against: LAB3,
    // This limit only guards against regressions.
    limit: 1.15,
  },
};

export type GradeRatio = Pick<GradeCase, 'title' | 'limit'> & {
  /** The CPU time of all processes. `against` is the same measurement for the baseline. */
  readonly seconds: number;
  readonly against: number;
};

async function measure(course: CourseCopy, grade: MeasuredGrade): Promise<number> {
  const { args, prints, isInterrupted } = grade;
  const { seconds, output } = await course.grade(args, isInterrupted && prints);
  if (prints.test(output)) return seconds;
  throw new Error(`grade ${args.join(' ')} has not printed ${String(prints)}:\n${output}`);
}

/** Measures the named entries of `GRADE_CASES` sequentially. */
export async function* measureGradeRatios(names: readonly string[]): AsyncGenerator<GradeRatio> {
  const cases = names.flatMap((name) => GRADE_CASES[name] ?? []);
  const course = new CourseCopy();
  const passing = new Map<MeasuredGrade, number>();
  try {
    course.copyFile('solutions/lab3-raft/index.ts', OWN_RAFT);
    course.writeAnswer(findLab('lab4'), 'B4', NO_SNAPSHOTS);
    // Warm the bundle cache. Students pay for bundling once per course update, not on every run.
    for (const { args } of new Set(cases.map(({ against }) => against)))
      await course.grade([`lab${/\d/.exec(args.join())?.[0]}a1`, '--solution', '--seed', '1']);
    // Run the `isRepeated` cases first, because they need the baseline's cached results.
    const repeatedFirst = cases.toSorted((a, b) => Number(!a.isRepeated) - Number(!b.isRepeated));
    for (const { title, grade, against, isRepeated, limit } of repeatedFirst) {
      course.forgetGrades();
      const base = passing.get(against) ?? (await measure(course, against));
      passing.set(against, base);
      if (!isRepeated) course.forgetGrades();
      yield { title, limit, seconds: await measure(course, grade), against: base };
    }
  } finally {
    course.remove();
  }
}
