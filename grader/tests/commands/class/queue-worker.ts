import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openWorker } from '../../../class/queue/connect.ts';
import { gradeJob, GradeJob, type JobResult } from '../../../class/job/grade-job.ts';

export const QUEUE_TEST_COURSE = 'queue-test';

/** Whether the job with this score should kill its worker on the first attempt. */
const isDeadly = (score: number): boolean => score % 15 === 7;

/**
 * A fake grader that reads the score from client.ts. If QUEUE_TEST_KILLS is set to a folder, some
 * jobs kill their worker. Kills are recorded in that folder, so that the retry can succeed.
 */
async function pretendToGrade(data: unknown): Promise<JobResult> {
  await sleep(20);
  const score = Number(GradeJob.parse(data).files['lab1']?.['client.ts']);
  const kills = process.env['QUEUE_TEST_KILLS'];
  if (kills && isDeadly(score) && fs.mkdirSync(path.join(kills, `${score}`), { recursive: true }))
    process.kill(process.pid, 'SIGKILL');
  return { score, of: 100, scenarios: [], remarks: [] };
}

/**
 * Starts a worker with a short lock timeout, so that its jobs are reassigned soon after a kill. It
 * uses the real grader if given a real course version.
 */
export function serveQueueTest(url: string, course = QUEUE_TEST_COURSE): void {
  const times = { lockDuration: 3000, stalledInterval: 500 };
  const grade = (data: unknown): Promise<JobResult> => gradeJob(GradeJob.parse(data), 1);
  const perform = course === QUEUE_TEST_COURSE ? pretendToGrade : grade;
  openWorker(url, course, perform, times).on('error', () => {});
}
