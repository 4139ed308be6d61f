/** Records a class table whose ledger lists the grades that a restore has removed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { RUNS_BEFORE_RESTORE, typeCommand } from './recording.ts';

/** A run that finishes clears the list, so this kills the first run after the restore. */
export async function recordRestore(root: string): Promise<void> {
  const locate = (end: string): string => path.join(root, `released/restored.${end}`);
  const hasList = (): boolean => fs.readFileSync(locate('ledger.json')).includes('removedGrades');
  for (const line of RUNS_BEFORE_RESTORE) await typeCommand(root, line);
  fs.renameSync(locate('before.csv'), locate('csv'));

  const args = ['grader/start.mjs', ...RUNS_BEFORE_RESTORE[0].split(' '), '--student', 'ada'];
  const env = { ...process.env, INIT_CWD: root };
  const child = spawn(process.execPath, args, { cwd: root, env, stdio: 'ignore' });
  const watcher = setInterval(() => hasList() && child.kill('SIGKILL'), 5);
  await once(child, 'close');
  clearInterval(watcher);

  if (!hasList()) throw new Error('The run after the restore ended before it could be killed.');
  // The lock names this machine and process.
  fs.rmSync(locate('lock'), { recursive: true });
}
