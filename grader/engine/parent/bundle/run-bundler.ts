/**
 * Runs esbuild with crash recovery. All builds share one child process, which esbuild doesn't
 * restart if it dies. This module restarts it, and blames either the input or the machine.
 */
import childProcess, { type ChildProcess, type SpawnOptions } from 'node:child_process';
import { build, stop, type BuildFailure, type BuildOptions, type BuildResult } from 'esbuild';
import { startAwakeTimer, type AwakeTimer } from '../../../util/awake-timer.ts';
import { GraderFault, MACHINE_ERRORS, MAX_TRIES } from '../../../util/grader-fault.ts';

/**
 * The build timeout, with slack for a busy machine. A computed import such as `'../../' + name` can
 * make esbuild search the whole disk.
 */
const MAX_BUNDLE_MS = 20_000;
/** If an empty build takes longer than this, a timeout is blamed on the machine, not the input. */
const MAX_EMPTY_BUILD_MS = 500;
/** How long to wait for the exit status, which arrives shortly after a process's pipes close. */
const MAX_EXIT_MS = 2000;

/** The input crashed or hung a fresh bundler, although an empty build works on this machine. */
export class BundlerOverloadError extends Error {}

type Built = BuildResult<{ write: false; metafile: true }>;
type Options = BuildOptions & { readonly write: false; readonly metafile: true };
/** A bundler crash or timeout. `isSuspect` is true if nothing but the input explains it. */
type BundlerFailure = { readonly reason: string; readonly isSuspect: boolean };

const TIMED_OUT: BundlerFailure = { reason: 'timed out', isSuspect: true };

let bundler: ChildProcess | undefined;

/**
 * Starts a build with `spawn` temporarily patched, because esbuild doesn't expose its child
 * process, and would let a crash print thousands of lines to stderr.
 */
function startBuild(options: Options): Promise<Built> {
  const { spawn } = childProcess;
  const spawnQuietly = (command: string, args: string[], config: SpawnOptions): ChildProcess =>
    (bundler = spawn(command, args, { ...config, stdio: ['pipe', 'pipe', 'ignore'] }));
  childProcess.spawn = spawnQuietly as typeof spawn;
  try {
    return build<Options>(options);
  } finally {
    childProcess.spawn = spawn;
  }
}

/** Whether a process crashed on its own, as opposed to being killed. */
async function hasCrashed(child: ChildProcess | undefined): Promise<boolean> {
  if (child?.pid === undefined) return false;
  if (child.exitCode === null && child.signalCode === null)
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, MAX_EXIT_MS);
      child.once('exit', () => resolve(clearTimeout(timer)));
    });
  // On Windows, which has no signals, a killed process exits with 1. A Go panic exits with 2.
  return child.exitCode !== null && child.exitCode > 1;
}

/** Classifies a bundler failure. Rethrows ordinary build errors. */
async function classifyFailure(error: Partial<BuildFailure>): Promise<BundlerFailure> {
  const systemError = [error, ...(error.errors ?? []).map(({ detail }): unknown => detail)]
    .map((cause) => (cause as NodeJS.ErrnoException | undefined)?.code ?? '')
    .find((code) => MACHINE_ERRORS.test(code));
  if (systemError) return { reason: `failed with ${systemError}`, isSuspect: false };
  const serviceStopped = /^(error: )?The service (was stopped|is no longer running)/;
  const texts = error.errors?.map(({ text }) => text) ?? [error.message ?? ''];
  const explanation = texts.find((text) => serviceStopped.test(text));
  if (explanation === undefined) throw error;
  return { reason: `was terminated (${explanation})`, isSuspect: await hasCrashed(bundler) };
}

async function tryBuild(options: () => Options, ms: number): Promise<Built | BundlerFailure> {
  let timer: AwakeTimer | undefined;
  const timeout = new Promise<BundlerFailure>((resolve) => {
    // The timer also keeps Node from exiting before esbuild notices that its child process died.
    timer = startAwakeTimer(ms, () => resolve(TIMED_OUT), true);
  });
  const building = (async () => startBuild(options()))().catch(classifyFailure);
  const outcome = await Promise.race([building, timeout]).finally(() => timer?.cancel());
  if ('reason' in outcome) {
    // Use SIGKILL, because a suspended process wouldn't react to the signal that `stop` sends.
    bundler?.kill('SIGKILL');
    bundler = undefined;
    await stop();
  }
  return outcome;
}

const buildNothing = (): Options => ({ stdin: { contents: '' }, write: false, metafile: true });

/** Whether a fresh bundler can complete an empty build, which shows that the machine is fine. */
async function isMachineHealthy({ reason }: BundlerFailure): Promise<boolean> {
  const ms = reason === TIMED_OUT.reason ? MAX_EMPTY_BUILD_MS : MAX_BUNDLE_MS;
  return !('reason' in (await tryBuild(buildNothing, ms)));
}

async function buildWithRetries(options: () => Options): Promise<Built> {
  for (let tries = 1; ; tries++) {
    const outcome = await tryBuild(options, MAX_BUNDLE_MS);
    if (!('reason' in outcome)) return outcome;
    // Don't blame the input on the first try: an earlier build may have damaged the bundler.
    if (tries > 1 && outcome.isSuspect && (await isMachineHealthy(outcome)))
      throw new BundlerOverloadError('the bundler cannot read it');
    if (tries === MAX_TRIES)
      throw new GraderFault(
        `The bundler ${outcome.reason} on all ${MAX_TRIES} attempts to build the program. ` +
          'The program is not at fault. Try grading again.',
      );
  }
}

/** Builds run one at a time, so that a build that crashes the bundler can't fail the others. */
let lastBuild: Promise<unknown> = Promise.resolve();

/**
 * Runs an esbuild build, and retries with a new process if esbuild crashes or hangs.
 * @param options called once per attempt
 * @throws esbuild's build error, BundlerOverloadError, or GraderFault
 */
export function runBundler(options: () => Options): Promise<Built> {
  const building = lastBuild.then(() => buildWithRetries(options));
  lastBuild = building.catch(() => {});
  return building;
}
