/**
 * Runs plays one after another in a single child process, because starting the `play` command takes
 * longer than most plays do.
 */
import { fork, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { ROOT } from '../../course/paths.ts';
import type { RunPlay } from './snippets.ts';

type ProcessResult = { readonly code: number; readonly stdout: string; readonly stderr: string };

/** A timeout is needed because the IPC channel keeps the child alive even if a play hangs. */
const MAX_PLAY_MS = 600_000;

let player: ChildProcess | undefined;
let lastPlay: Promise<unknown> = Promise.resolve();

function startPlayer(): ChildProcess {
  const child = fork(path.join(ROOT, 'grader/tools/check/play-process.mjs'), [ROOT], {
    cwd: ROOT,
    // The output is compared as plain text, so disable colors.
    env: { ...process.env, NO_COLOR: '1', FORCE_COLOR: undefined },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  // An idle child must not keep this process alive. Disconnect it just before we exit.
  child.unref();
  child.channel?.unref();
  process.once('beforeExit', () => {
    child.ref();
    if (child.connected) child.disconnect();
  });
  return child;
}

function askPlayer(args: readonly string[]): Promise<ProcessResult> {
  const child = player?.connected ? player : (player = startPlayer());
  return new Promise((resolve) => {
    const timer = setTimeout(() => child.kill('SIGKILL'), MAX_PLAY_MS);
    const settle = (result: ProcessResult): void => {
      clearTimeout(timer);
      child.off('message', settle).off('exit', onExit);
      resolve(result);
    };
    const onExit = (code: number | null): void =>
      settle({ code: code || 2, stdout: '', stderr: '' });
    child.on('message', settle).on('exit', onExit).send(args);
  });
}

/**
 * Runs a play on the reference solution, so that the notes don't depend on the student's work or
 * grades.
 */
export const runPlay: RunPlay = async (args) => {
  const playing = lastPlay.then(() => askPlayer([...args, '--solution']));
  lastPlay = playing.catch(() => {});
  const { code, stdout, stderr } = await playing;
  if (code !== 0) throw new Error(stderr.trim() || `it ended with code ${code}`);
  // An edited play doesn't print its conclusion, so its output must not end up in a note.
  if (stderr.includes('You have edited'))
    throw new Error('the play differs from its original. See: npm run check originals');
  return stdout;
};
