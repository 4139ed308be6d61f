/** Reads a download that contains one submission, and prints the CPU time and memory used. */
import { readDownload } from '../../uploads/download/read-download.ts';
import { findLab } from '../../labs/run-scenario.ts';

/** The cost of reading an upload, excluding the cost of starting Node and loading the course. */
export type UploadCost = {
  readonly hasProgram: boolean;
  readonly seconds: number;
  readonly megabytes: number;
};

const labsToGrade = [findLab('lab1')];
const [time, memory] = [process.cpuUsage(), process.memoryUsage.rss()];
const { attempts } = await readDownload(process.argv[2] ?? '', { labsToGrade });
const { user, system } = process.cpuUsage(time);
const cost: UploadCost = {
  hasProgram: attempts[0]?.parsed.labs['lab1']?.files !== undefined,
  seconds: (user + system) / 1e6,
  megabytes: (1024 * process.resourceUsage().maxRSS - memory) / 1e6,
};
console.log(JSON.stringify(cost));
