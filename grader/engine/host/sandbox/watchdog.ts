import fs from 'node:fs';
import { Session } from 'node:inspector';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { parentPort, workerData } from 'node:worker_threads';
import { SUBMISSION_FILE } from '../../language/evaluate.ts';
import { FIRST_MONITOR } from '../../run/checkers.ts';
import { CheckerClock, type HostSample } from './checker-clock.ts';
import { CPU_MS_PER_SEED, HANG_TIMEOUT_MS, STALL_MS } from '../../protocol/limits.ts';
import type { ExceededLimit } from '../../protocol/messages.ts';
import { STALL_MARKER, OUT_OF_MEMORY_MARKER } from '../../protocol/markers.ts';

/**
 * A worker thread that monitors the main thread of a host (a process that runs submissions). When a
 * counter in shared memory stops or a limit is exceeded, it captures the stack and sends an alarm
 * to the parent, which kills the host. Limits use CPU time, so machine load doesn't matter.
 */

/** A leak can allocate 100 MiB in 100 ms, so check often. */
const CHECK_INTERVAL_MS = 50;
const HEARTBEAT_MS = 5000;
/** Signals sent on the alarm pipe. They are whitespace, so they can't corrupt an alarm's JSON. */
const HEARTBEAT = ' ';
/** The innermost frames are enough to locate the program. */
const MAX_FRAMES = 100;
/** Function names come from the program, and can be arbitrarily long. */
const MAX_FUNCTION_NAME = 200;

export type WatchdogData = {
  readonly sharedMemory: SharedArrayBuffer;
  readonly alarmPipe: number;
  readonly memoryMib: number;
};

/** Names a node, or lists the IDs of the rules that each monitor checks. */
export type WatchdogMessage =
  | { readonly index: number; readonly id: string }
  | { readonly monitors: readonly (readonly string[])[]; readonly timesRules: boolean };

/**
 * Indexes into the shared Int32Array. HEARTBEAT_SLOT counts node events across all runs, while
 * EVENT_SLOT counts only the current run's events.
 */
export const HEARTBEAT_SLOT = 0;
export const NODE_SLOT = 1;
export const RUNNING_SLOT = 2;
export const EVENT_SLOT = 3;
/** 1 while a node's event runs, and 0 between events and while scenario code runs. */
export const IN_EVENT_SLOT = 6;
/** Holds the virtual time. This slot is in the Float64Array view of the same memory. */
export const TIME_SLOT = 2;
/** Counts the seeds that the task has finished (Int32Array). */
export const SEEDS_SLOT = 7;
/** These hold the CPU time at the task's start, and its base CPU time limit (Float64Array). */
export const WORK_START_SLOT = 4;
export const WORK_LIMIT_SLOT = 5;
/** Counts the events passed to the rules, to detect a rule that hangs (Int32Array). */
export const CHECKED_EVENTS_SLOT = 12;
/** Holds the task's CPU time limit for one event (Int32Array). */
export const EVENT_LIMIT_SLOT = 13;
/** Holds the checker that is running, such as a rule (Int32Array). */
export const CHECKER_SLOT = 14;
/** Holds the number of the last task that the parent no longer wants (Int32Array). */
export const DROPPED_TASK_SLOT = 15;
export const SHARED_BYTES = 64;

/**
 * The maximum number of debugger steps to take to reach the program's code. Stepping is needed when
 * the debugger pauses between microtasks, where the program isn't on the stack.
 */
const MAX_DEBUGGER_STEPS = 300;
/** How long to search for a frame of the program. It's generous, to allow for a busy machine. */
const MAX_SEARCH_MS = 3000;

/** Returns the CPU time that all threads of this process have used, in ms. */
export function processorTime(): number {
  const { user, system } = process.cpuUsage();
  return Math.round((user + system) / 1000);
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** A hung main thread can't notice that the parent has exited, so kill the process from here. */
function exitWithParent(): void {
  const parentPid = process.ppid;
  setInterval(() => {
    if (!isAlive(parentPid)) process.kill(process.pid, 'SIGKILL');
  }, CHECK_INTERVAL_MS);
}

/**
 * The parent writes a task's number to the standard input to cancel it. A busy main thread reads no
 * messages, so this thread passes the number on in shared memory.
 */
function listenForDroppedTasks({ sharedMemory }: WatchdogData): void {
  const ints = new Int32Array(sharedMemory);
  // A file stream would block in its read, and keep a host that has crashed from exiting.
  const input = new Socket({ fd: 0, writable: false });
  createInterface({ input })
    .on('line', (line) => Atomics.store(ints, DROPPED_TASK_SLOT, Number(line)))
    // Without this pipe, the parent kills the host instead.
    .on('error', () => {});
}

const takeSample = (ints: Int32Array, floats: Float64Array): HostSample => ({
  cpuMs: processorTime(),
  memory: process.memoryUsage.rss(),
  task: floats[WORK_START_SLOT] ?? 0,
  beat: ints[HEARTBEAT_SLOT] ?? 0,
  checkedEvents: ints[CHECKED_EVENTS_SLOT] ?? 0,
  checker: ints[CHECKER_SLOT] ?? 0,
});

/** An exceeded limit, and the checker that exceeded it if the program didn't. */
type Excess = readonly [kind: ExceededLimit['kind'], limit: number, checker?: number | undefined];

function findTimeExcess(
  ints: Int32Array,
  floats: Float64Array,
  clock: CheckerClock,
  beatAt: number,
  now: number,
): Excess | undefined {
  const { inEvent, inTask } = clock;
  const maxEventMs = ints[EVENT_LIMIT_SLOT] || HANG_TIMEOUT_MS;
  if (inEvent.ms > maxEventMs) return ['hung', maxEventMs, inEvent.slowest];
  if (now - beatAt - inEvent.ms > maxEventMs)
    return ['hung', maxEventMs, clock.findStuckChecker('cpuMs', maxEventMs)];

  const maxMs = (floats[WORK_LIMIT_SLOT] ?? 0) + CPU_MS_PER_SEED * (ints[SEEDS_SLOT] ?? 0);
  if (inTask.ms > maxMs) return ['slow', maxMs, inTask.slowest];
  if (now - (floats[WORK_START_SLOT] ?? 0) - inTask.ms > maxMs) return ['slow', maxMs];
  return undefined;
}

function watchMainThread({ sharedMemory, alarmPipe, memoryMib }: WatchdogData): void {
  const ints = new Int32Array(sharedMemory);
  const floats = new Float64Array(sharedMemory);
  const nodeNames: string[] = [];
  let monitors: readonly (readonly string[])[] = [];
  const clock = new CheckerClock(takeSample(ints, floats));
  parentPort?.on('message', (message: WatchdogMessage) => {
    if ('id' in message) nodeNames[message.index] = message.id;
    else ({ monitors, timesRules: clock.timesRules } = message);
  });
  let lastBeat = -1;
  let beatAt = processorTime();
  let [lastChecked, checkedAt] = [-1, beatAt];
  let hasAlarmed = false;

  const alarm = async ([kind, limit, checker]: Excess): Promise<void> => {
    hasAlarmed = true;
    // Blame a hang on a node only if its event is running. The other limits are cumulative.
    const blamesNode = kind !== 'hung' || ints[IN_EVENT_SLOT] === 1;
    const node = (blamesNode && nodeNames[ints[NODE_SLOT] ?? -1]) || '';
    // Tell the parent now: a small container may kill the process while we capture the stack.
    if (kind === 'memory') fs.writeSync(alarmPipe, OUT_OF_MEMORY_MARKER);
    const isTraceStalled = processorTime() - checkedAt > HANG_TIMEOUT_MS / 2;
    const stack = await captureMainStack();
    const [events, at] = [ints[EVENT_SLOT] ?? 0, floats[TIME_SLOT] ?? 0];
    const report: ExceededLimit = { kind, node, events, at, limit, stack, isTraceStalled };
    const blame = checker !== undefined && {
      checker: { rules: monitors[checker - FIRST_MONITOR] ?? [] },
    };
    fs.writeSync(alarmPipe, `${JSON.stringify({ ...report, ...blame })}\n`);
  };

  // Ignore write errors: a closed pipe means that the parent is gone, which is handled below.
  const sendSignal = (signal: string): void =>
    void (hasAlarmed || fs.write(alarmPipe, signal, () => {}));
  setInterval(() => sendSignal(HEARTBEAT), HEARTBEAT_MS);
  setInterval(() => {
    const sample = takeSample(ints, floats);
    clock.add(sample);
    const { beat, checkedEvents, cpuMs: now } = sample;
    const isIdle = ints[RUNNING_SLOT] === 0;
    if (beat !== lastBeat || isIdle) [lastBeat, beatAt] = [beat, now];
    if (checkedEvents !== lastChecked || isIdle) [lastChecked, checkedAt] = [checkedEvents, now];
    if (hasAlarmed) return;
    if (now - beatAt > STALL_MS && ints[IN_EVENT_SLOT] === 1) sendSignal(STALL_MARKER);
    const excess = isIdle ? undefined : findTimeExcess(ints, floats, clock, beatAt, now);
    if (sample.memory > memoryMib * 2 ** 20)
      void alarm(['memory', memoryMib, clock.findStuckChecker('memory', memoryMib * 2 ** 20)]);
    else if (excess) void alarm(excess);
  }, CHECK_INTERVAL_MS);
}

/**
 * Captures the main thread's stack, including the program's frames if possible. Returns an empty
 * string if the thread doesn't pause, for example during one long native call.
 */
function captureMainStack(): Promise<string> {
  return new Promise((resolve) => {
    const session = new Session();
    // Frames refer to scripts by ID, and `scriptParsed` provides the URL for each ID.
    const urls = new Map<string, string>();
    let steps = 0;
    let lastStack = '';
    setTimeout(() => resolve(lastStack), MAX_SEARCH_MS);
    try {
      session.connectToMainThread();
      session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
      session.on('Debugger.paused', ({ params }) => {
        const frames = params.callFrames.slice(0, MAX_FRAMES).map(({ functionName, location }) => {
          const { scriptId, lineNumber, columnNumber = 0 } = location;
          const source = `${urls.get(scriptId) ?? ''}:${lineNumber + 1}:${columnNumber + 1}`;
          return `    at ${functionName.slice(0, MAX_FUNCTION_NAME) || '<anonymous>'} (${source})`;
        });
        lastStack = frames.join('\n');
        const lacksProgram = !frames.some((frame) => frame.includes(`(${SUBMISSION_FILE}:`));
        if (lacksProgram && steps++ < MAX_DEBUGGER_STEPS) session.post('Debugger.stepInto');
        else resolve(lastStack);
      });
      session.post('Debugger.enable');
      session.post('Debugger.pause');
    } catch {
      resolve(lastStack);
    }
  });
}

if (workerData) {
  exitWithParent();
  listenForDroppedTasks(workerData as WatchdogData);
  watchMainThread(workerData as WatchdogData);
}
