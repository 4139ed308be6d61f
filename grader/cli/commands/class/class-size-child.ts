/** Benchmarks `npm run class` with an instant fake grader, and prints its CPU and memory use. */
import path from 'node:path';
import { setImmediate as yieldOnce } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { RunTasks } from '../../../class/grading/grade-class.ts';
import { gradeSubmissions } from './grade-submissions.ts';
import { scenarioIds } from '../../../labs/index.ts';
import { findLab } from '../../../labs/run-scenario.ts';

const [folder = '', lab = ''] = process.argv.slice(2);
const scenarios = scenarioIds(findLab(lab)).map((id) => ({ id, score: 4, verdict: 'pass' }));
const report = gzipSync(JSON.stringify({ text: 'Score: 100/100' })).toString('base64');
let graded = 0;

const runTasks: RunTasks = async (tasks, onEnd) => {
  for (const task of tasks) {
    await yieldOnce();
    onEnd(task, { score: graded++ % 101, of: 100, scenarios, remarks: [], report });
  }
};

const at = (name: string): string => path.join(folder, name);
const files = { roster: at('roster.csv'), out: at('grades.csv'), reports: at('reports') };
const [time, memory] = [process.cpuUsage(), process.memoryUsage.rss()];
await gradeSubmissions([at('class.zip'), lab], { ...files, column: 'Lab 1' }, runTasks);
const { user, system } = process.cpuUsage(time);
const megabytes = (1024 * process.resourceUsage().maxRSS - memory) / 1e6;
console.log(JSON.stringify({ graded, seconds: (user + system) / 1e6, megabytes }));
