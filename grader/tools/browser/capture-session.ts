import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findLab } from '../../labs/run-scenario.ts';
import { CourseCopy } from '../bench/grades/course-copy.ts';
import { editSource } from '../edit-source.ts';
import { TmuxTerminal } from '../tmux-terminal.ts';

const MAX_WAIT_MS = 120_000;

async function waitForScreen(terminal: TmuxTerminal, pattern: RegExp): Promise<void> {
  const deadline = performance.now() + MAX_WAIT_MS;
  while (!pattern.test(terminal.readScreen())) {
    if (performance.now() > deadline)
      throw new Error(`${pattern} never appeared on this screen:\n${terminal.readScreen()}`);
    await sleep(100);
  }
}

/**
 * Saves a bug in step B3 of Raft while `npm start` runs. Needs tmux and aha.
 * @returns the screen with the report, as HTML for a `<pre>` element
 */
export async function captureSession(): Promise<string> {
  const lab = findLab('lab3');
  const course = new CourseCopy();
  try {
    course.writeAnswer(lab, 'B3', `labs/${lab.folder}/index.ts`);
    const env = { FORCE_COLOR: '1', NO_COLOR: '' };
    const options = { folder: course.folder, rows: 32, columns: 100, env };
    await using terminal = new TmuxTerminal(['npm', '-s', 'start', 'lab3b3'], options);
    await waitForScreen(terminal, /q quit/);
    const file = path.join(course.folder, 'labs', lab.folder, 'replication.ts');
    const source = fs.readFileSync(file, 'utf8');
    fs.writeFileSync(file, editSource(source, 'Math.min(leaderCommit, lastNew)', 'leaderCommit'));
    await waitForScreen(terminal, /✗[^]*h hint/);
    const input = terminal.readScreen({ hasColors: true });
    return execFileSync('aha', ['--black', '--no-header'], { input, encoding: 'utf8' });
  } finally {
    course.remove();
  }
}
