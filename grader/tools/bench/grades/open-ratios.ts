/** Times a part's open tests after an edit, relative to grading one step after an edit. */
import { findLab } from '../../../labs/run-scenario.ts';
import { CourseCopy, type TimedGrade } from './course-copy.ts';
import type { GradeRatio } from './grade-ratios.ts';

/** Maps each ratio's name to the kind of folder that it's measured in. */
export const OPEN_CASES: Readonly<Record<string, 'clone' | 'workspace'>> = {
  'open-clone': 'clone',
  'open-workspace': 'workspace',
};

const LIMIT = 1.5;
const EDITED_FILE = 'labs/lab3-raft/votes.ts';

/** Both commands are short, so they take turns several times to even out the noise. */
const ROUNDS = 5;

function readSeconds({ seconds, output }: TimedGrade, passes: RegExp): number {
  if (passes.test(output)) return seconds;
  throw new Error(`the command didn't print ${String(passes)}:\n${output}`);
}

async function measureRound(course: CourseCopy): Promise<Pick<GradeRatio, 'seconds' | 'against'>> {
  course.edit(EDITED_FILE);
  const seconds = readSeconds(await course.run(['open', 'lab3a']), /Tests +(\d+) passed \(\1\)/);
  return { seconds, against: readSeconds(await course.grade(['lab3a1']), /^Raft: (\d+)\/\1$/m) };
}

/** Measures the named entries of `OPEN_CASES` sequentially. */
export async function* measureOpenRatios(names: readonly string[]): AsyncGenerator<GradeRatio> {
  for (const kind of names.flatMap((name) => OPEN_CASES[name] ?? [])) {
    const course = new CourseCopy(kind);
    try {
      course.solve(findLab('lab3'));
      // Students pay for installing and bundling once per course update, not on every run.
      await measureRound(course);
      let seconds = 0;
      let against = 0;
      for (let i = 0; i < ROUNDS; i++) {
        const round = await measureRound(course);
        seconds += round.seconds / ROUNDS;
        against += round.against / ROUNDS;
      }
      const title = `Part 3A's open tests after an edit, against grading step A1 (in a ${kind})`;
      yield { title, limit: LIMIT, seconds, against };
    } finally {
      course.remove();
    }
  }
}
