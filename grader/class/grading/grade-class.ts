import {
  createJob,
  jobKey,
  type GradeJob,
  type GradeSettings,
  type JobResult,
} from '../job/grade-job.ts';
import type { GradeTarget } from '../../kit/manifest.ts';
import type { Journal } from './journal.ts';
import type { ClassSubmission } from '../../uploads/download/read-download.ts';
import { explainFailedWrite } from '../tables/class-files.ts';
import { ThrottledWriter } from '../tables/throttled-writer.ts';

/** A grading job, with the submission and the column that it's for. */
export type ClassTask = {
  readonly student: string;
  readonly column: string;
  readonly key: string;
  readonly job: GradeJob;
  /** The submission time, in ms since the epoch. */
  readonly at: number;
  /** Whether the journal already has a result for this submission name and column. */
  readonly isRegrade: boolean;
};

/** Grades tasks, in order if possible, and calls `onEnd` with each result or error. */
export type RunTasks = (
  tasks: readonly ClassTask[],
  onEnd: (task: ClassTask, result: JobResult | Error) => void,
) => Promise<void>;

export type GradeColumn = {
  /** The column's name, such as `lab1`, `lab1a` (one part) or `lab3b1+lab3b2`. */
  readonly name: string;
  readonly lab: string;
  /** Identifies the tests and settings of this run. It's saved with each grade. */
  readonly version?: string;
};

/** Looks up this run's job keys and errors by submission name and column. */
export type KnownGrades = {
  readonly findJob: (submission: string, column: string) => string | undefined;
  /** Returns the error that prevented a submission from being graded, if any. */
  readonly findError: (submission: string, column: string) => string | undefined;
};

export type ClassPlan = {
  readonly targets: readonly (GradeTarget & Pick<GradeColumn, 'name'>)[];
  /** Regrades submissions even if they have an up-to-date result. */
  readonly isForced?: boolean;
  readonly settings: GradeSettings;
  readonly course: string;
  readonly submissions: readonly ClassSubmission[];
  readonly journal: Journal;
  readonly writeTable: (known: KnownGrades, isComplete: boolean) => void;
  /** Whether each grade needs a student report, which includes a minimized failing run. */
  readonly hasReports?: boolean;
  readonly runTasks: RunTasks;
  readonly onProgress?: (done: number, of: number, student: string) => void;
};

/** Creates a task per submission and column. First-time grades come before regrades. */
function planTasks({
  targets,
  settings,
  course,
  submissions,
  journal,
  hasReports,
}: Omit<ClassPlan, 'runTasks' | 'writeTable'>): (ClassTask & { readonly isDone: boolean })[] {
  const tasks = submissions.flatMap(({ student, labs, at, counts = Object.keys(labs) }) =>
    targets
      .filter(({ lab }) => counts.includes(lab.id))
      .flatMap((target) => {
        const column = target.name;
        const shrinking = hasReports ? { shrinks: true as const } : {};
        const job = { ...createJob(target, labs, settings, course), ...shrinking };
        const key = jobKey(job);
        const last = journal.find(student, column);
        const isRegrade = last !== undefined;
        const isDone = last?.key === key && !(hasReports && last.result.report === undefined);
        return { student, column, key, job, at, isRegrade, isDone };
      }),
  );
  return tasks.toSorted((a, b) => Number(a.isRegrade) - Number(b.isRegrade));
}

/** The outcome of grading a class: the number of new grades, and any grading errors. */
export type ClassOutcome = {
  readonly graded: number;
  readonly errors: ReadonlyMap<string, string>;
  readonly known: KnownGrades;
};

/** Grades submissions with no up-to-date result, and updates the table. @throws UsageError */
export async function gradeClass(plan: ClassPlan): Promise<ClassOutcome> {
  const { journal, runTasks, writeTable, onProgress } = plan;
  explainFailedWrite('The .jsonl', () => journal.prepare());
  const all = planTasks(plan);
  const tasks = all.filter(({ isDone }) => plan.isForced === true || !isDone);
  const errors = new Map<string, string>();
  const name = (student: string, column: string): string => `${student} ${column}`;
  const keys = new Map(all.map(({ student, column, key }) => [name(student, column), key]));
  const known: KnownGrades = {
    findJob: (student, column) => keys.get(name(student, column)),
    findError: (student, column) => errors.get(name(student, column)),
  };
  const salted = (plan.settings.salt ?? plan.settings.seedKey) ? { isSalted: true as const } : {};
  let done = 0;
  const table = new ThrottledWriter(() => writeTable(known, done >= tasks.length));
  await table.flush();
  await runTasks(tasks, ({ student, column, key }, result) => {
    if (result instanceof Error) errors.set(name(student, column), result.message);
    else
      explainFailedWrite('The .jsonl', () =>
        journal.add({ student, column, key, result, ...salted }),
      );
    done++;
    table.update();
    onProgress?.(done, tasks.length, student);
  });
  await table.flush();
  return { graded: tasks.length - errors.size, errors, known };
}
