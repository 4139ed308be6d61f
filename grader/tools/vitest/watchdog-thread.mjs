// The thread behind test-watchdog.ts. It's plain JavaScript, because vitest doesn't compile it.
import { Session } from 'node:inspector';
import { parentPort, workerData } from 'node:worker_threads';

const CHECK_INTERVAL_MS = 50;

const { beats, limits, parentPid } = workerData;

function measure() {
  const { user, system } = process.cpuUsage();
  return { beat: beats[0], ms: (user + system) / 1000, mib: process.memoryUsage.rss() / 2 ** 20 };
}

function findExceededLimit(before, now) {
  const [maxMs, maxMib] = limits;
  if (now.mib - before.mib > maxMib) return `allocated more than ${maxMib} MiB`;
  return now.ms - before.ms > maxMs ? `used ${maxMs / 1000} s of CPU time` : undefined;
}

function interruptMainThread(reason) {
  parentPort.postMessage(reason);
  const session = new Session();
  session.connectToMainThread();
  session.post('Runtime.terminateExecution', () => session.disconnect());
}

/** A main thread that is stuck can't notice that vitest has exited. */
function exitIfOrphaned() {
  try {
    process.kill(parentPid, 0);
  } catch {
    process.kill(process.pid, 'SIGKILL');
  }
}

let atLastBeat = measure();
setInterval(() => {
  exitIfOrphaned();
  const now = measure();
  if (now.beat !== atLastBeat.beat) atLastBeat = now;
  const reason = findExceededLimit(atLastBeat, now);
  if (reason === undefined) return;
  atLastBeat = now;
  interruptMainThread(reason);
}, CHECK_INTERVAL_MS);
