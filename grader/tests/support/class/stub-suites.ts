/**
 * Stub suites for testing the `class` command. The stub grader's scores show which suite was used.
 */
import { readCourseVersion } from '../../../class/grading/course-version.ts';
import type { RunTasks } from '../../../class/grading/grade-class.ts';
import { readScores, within, type Files } from './try-class.ts';

const revisions = new Map<string, number>();
const written = new Set<string>();

/** Returns a suite's files. The stub grader adds `100 * revision` to scores from this suite. */
export function stubSuite(folder: string, lab: string, revision: number, id = 'large'): Files {
  const files = {
    'lab.ts': `export default { lab: '${lab}', parts: { A: ['${id}'] } };`,
    [`scenarios/${id}.ts`]: `export default {
      title: 'it holds.', steps: ['A1'], points: ${revision}, async run() {} };`,
  };
  if (!written.has(JSON.stringify(files))) {
    written.add(JSON.stringify(files));
    const bytes = Object.entries(files).map(([name, text]) => [name, Buffer.from(text)] as const);
    revisions.set(readCourseVersion(new Map(bytes)), revision);
  }
  return within(folder, files);
}

export const gradeWithStubSuite: RunTasks = (tasks, onEnd) =>
  readScores(tasks, (task, result) => {
    if (result instanceof Error) throw result;
    onEnd(task, { ...result, score: result.score + 100 * (revisions.get(task.job.course) ?? 0) });
  });
