import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../../../../course/paths.ts';
import { WITHOUT_CERTIFICATES } from '../../../support/quick-start.ts';
import type { Folder } from './folders.ts';

const toUrl = (...parts: readonly string[]): string => pathToFileURL(path.join(...parts)).href;

function runUntilKilled({ top }: Folder, change: number, args: readonly string[]): boolean {
  const killer = ['--import', toUrl(import.meta.dirname, 'kill-at.mjs')];
  const env = { ...process.env, ...WITHOUT_CERTIFICATES, KILL_IN: top, KILL_AT: `${change}` };
  return spawnSync(process.execPath, [...killer, ...args], { env }).status !== 0;
}

/** Runs an update and kills it before its Nth change. @returns false if it finished first */
export function updateUntilKilled(student: Folder, source: string, change: number): boolean {
  const start = path.join(ROOT, 'grader/start.mjs');
  return runUntilKilled(student, change, [start, 'update', source, '--into', student.top]);
}

/** Runs and kills only phase 2 of an update, which starts much faster. */
export function finishUntilKilled(student: Folder, change: number): boolean {
  const module = JSON.stringify(toUrl(ROOT, 'grader/cli/commands/update/finish-update.mjs'));
  const program = `import(${module}).then((one) => one.finishUpdate(process.env.KILL_IN))`;
  return runUntilKilled(student, change, ['--eval', program]);
}
