/**
 * Lets only one run write a grade table at a time. Each run creates a file of its own in the lock
 * folder and then looks for other files, so two runs can never both proceed. The holder touches its
 * file regularly, because a process ID can be reused, and means nothing in another container. We
 * don't use proper-lockfile: its locks expire only by age, so a killed run would delay the next
 * one, and they don't say who holds them.
 */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { formatCommand } from '../../course/format-command.ts';
import { UsageError } from '../../util/usage-error.ts';
import { explainFailedWrite, type ClassFiles } from './class-files.ts';

const HEARTBEAT_MS = 500;
/**
 * A lock expires after this long without a heartbeat. A suspended run that loses its lock this way
 * aborts when it resumes.
 */
const EXPIRY_MS = 30_000;
/**
 * The holder's clock may be behind ours, so watch even an old lock for this long. A network drive
 * can take a few seconds to show a heartbeat.
 */
const MIN_WATCH_MS = 10 * HEARTBEAT_MS;
const POLL_MS = 100;

const HOST = encodeURIComponent(os.hostname());
const CLAIM_NAME = /^(\d+)@(.*)@[\da-f-]{36}$/;

type Claim = { readonly file: string; readonly pid: number; readonly host: string };

export type TableLock = {
  /** Call before each write. @throws UsageError if another run has taken the lock */
  assertHeld(): void;
  release(): void;
};

const listClaims = (folder: string): Claim[] =>
  fs.readdirSync(folder).flatMap((name) => {
    const [, pid, host = ''] = CLAIM_NAME.exec(name) ?? [];
    return pid ? { file: path.join(folder, name), pid: Number(pid), host } : [];
  });

function hasExited({ pid, host }: Claim): boolean {
  try {
    return host === HOST && !process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}

/** Waits until the other run updates its lock file, or turns out to be gone. */
async function isAlive(claim: Claim): Promise<boolean> {
  const readHeartbeat = () => fs.statSync(claim.file, { throwIfNoEntry: false })?.mtimeMs;
  const first = readHeartbeat();
  if (first === undefined) return false;
  const expiry = Math.max(Math.min(first, Date.now()) + EXPIRY_MS, Date.now() + MIN_WATCH_MS);
  while (Date.now() < expiry && !hasExited(claim)) {
    // Add jitter, so that two runs that started together don't stay in lockstep.
    await sleep(POLL_MS * (1 + Math.random()));
    const heartbeat = readHeartbeat();
    if (heartbeat !== first) return heartbeat !== undefined;
  }
  return false;
}

/** Makes paths comparable. On Windows, `mkdirSync` returns one that starts with `\\?\`. */
const toFullPath = (file: string): string => path.toNamespacedPath(path.resolve(file));

/** @param top the outermost folder that was created for the lock */
function holdLock(file: string, table: string, top: string): TableLock {
  const touch = (): void => fs.utimes(file, new Date(), new Date(), () => {});
  const timer = setInterval(touch, HEARTBEAT_MS).unref();
  return {
    assertHeld() {
      if (fs.existsSync(file)) return;
      throw new UsageError(
        `This run lost its lock on ${table}, probably to a run that started while this one was ` +
          'paused. Rerun the command; saved grades are kept.',
      );
    },
    release() {
      clearInterval(timer);
      try {
        fs.rmSync(file, { force: true });
        const folder = toFullPath(path.dirname(file));
        for (let dir = folder; dir.startsWith(toFullPath(top)); dir = path.dirname(dir))
          fs.rmdirSync(dir);
      } catch {
        // The folder isn't empty: it contains the table, or another run's lock file.
      }
    },
  };
}

/** Call before reading the table or the files next to it. @throws UsageError */
export async function lockTable({ table, lock: folder }: ClassFiles): Promise<TableLock> {
  for (;;) {
    const file = path.join(folder, `${process.pid}@${HOST}@${randomUUID()}`);
    const created = explainFailedWrite(table, () => {
      const top = fs.mkdirSync(folder, { recursive: true });
      fs.writeFileSync(file, '');
      return top;
    });
    const rival = listClaims(folder).find((claim) => claim.file !== file);
    if (!rival) return holdLock(file, table, created ?? folder);
    fs.rmSync(file, { force: true });
    if (await isAlive(rival))
      throw new UsageError(
        `Another run of ${formatCommand('class')} (process ${rival.pid} on ${rival.host}) is ` +
          `writing ${table}. Wait for it to finish, then rerun the command.`,
      );
    explainFailedWrite(table, () => fs.rmSync(rival.file, { force: true }));
  }
}
