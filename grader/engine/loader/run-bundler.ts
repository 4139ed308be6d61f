/**
 * esbuild works in a child process, which all builds share, and which it does not replace when it
 * dies. This file does, and finds out whether the input or the machine is to blame.
 */
import childProcess, { type ChildProcess, type SpawnOptions } from 'node:child_process';
import { build, stop, type BuildFailure, type BuildOptions, type BuildResult } from 'esbuild';
import { startAwakeTimer, type AwakeTimer } from '../faults/awake-timer.ts';
import { GraderFault, MACHINE_ERRORS, MAX_TRIES } from '../faults/grader-fault.ts';

/**
 * How long a build may take, in ms; a machine may be busy. Of a name that is put together the
 * bundler looks for all that could be meant: of `'../../' + name`, on the whole disk.
 */
const MAX_BUNDLE_MS = 20_000;
/** A machine that needs longer to build nothing may be too slow for an ordinary program. */
const MAX_CONTROL_MS = 500;
/** A process closes its pipes a moment before its parent learns how it has ended. */
const MAX_EXIT_MS = 2000;

/** The input has ended or held up a fresh bundler too, on a machine where other input does not. */
export class BundlerOverwhelmed extends Error {}

type Built = BuildResult<{ write: false; metafile: true }>;
type Options = BuildOptions & { readonly write: false; readonly metafile: true };
/** `isSuspect`: nothing but the input is known to have caused it. */
type Mishap = { readonly why: string; readonly isSuspect: boolean };

const LATE: Mishap = { why: 'did not answer', isSuspect: true };

/** The process of the bundler, if a build of this file has started it. */
let bundler: ChildProcess | undefined;

/**
 * esbuild does not tell which process it starts, and lets a crash print a thousand lines. So for
 * the moment in which it may start one, `spawn` is ours.
 */
function startBuild(options: Options): Promise<Built> {
  const { spawn } = childProcess;
  const spawnQuietly = (command: string, args: string[], given: SpawnOptions): ChildProcess =>
    (bundler = spawn(command, args, { ...given, stdio: ['pipe', 'pipe', 'ignore'] }));
  childProcess.spawn = spawnQuietly as typeof spawn;
  try {
    return build<Options>(options);
  } finally {
    childProcess.spawn = spawn;
  }
}

/** Whether a process has ended by itself, and not by a signal from outside. */
async function hasCrashed(child: ChildProcess | undefined): Promise<boolean> {
  if (child?.pid === undefined) return false;
  if (child.exitCode === null && child.signalCode === null)
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, MAX_EXIT_MS);
      child.once('exit', () => resolve(clearTimeout(timer)));
    });
  // Windows has no signals: there a process that is killed ends with 1. A crash of Go ends with 2.
  return child.exitCode !== null && child.exitCode > 1;
}

/** @throws the error again, if it is about the input */
async function describeMishap(error: Partial<BuildFailure>): Promise<Mishap> {
  const ofMachine = [error, ...(error.errors ?? []).map(({ detail }): unknown => detail)]
    .map((one) => (one as NodeJS.ErrnoException | undefined)?.code ?? '')
    .find((code) => MACHINE_ERRORS.test(code));
  if (ofMachine) return { why: `failed with ${ofMachine}`, isSuspect: false };
  const isGone = /^(error: )?The service (was stopped|is no longer running)/;
  const texts = error.errors?.map(({ text }) => text) ?? [error.message ?? ''];
  if (!texts.some((text) => isGone.test(text))) throw error;
  return { why: 'was ended', isSuspect: await hasCrashed(bundler) };
}

async function tryBuild(options: () => Options, ms: number): Promise<Built | Mishap> {
  let timer: AwakeTimer | undefined;
  const late = new Promise<Mishap>((resolve) => {
    // esbuild learns of its process's death from a pipe that Node does not wait for.
    timer = startAwakeTimer(ms, () => resolve(LATE), true);
  });
  const building = (async () => startBuild(options()))().catch(describeMishap);
  const outcome = await Promise.race([building, late]).finally(() => timer?.cancel());
  if ('why' in outcome) {
    // A paused process does not hear the polite signal of `stop`.
    bundler?.kill('SIGKILL');
    bundler = undefined;
    await stop();
  }
  return outcome;
}

const buildNothing = (): Options => ({ stdin: { contents: '' }, write: false, metafile: true });

/** Whether a fresh bundler is spared the same mishap if it has nothing to read. */
async function isMachineWell({ why }: Mishap): Promise<boolean> {
  const ms = why === LATE.why ? MAX_CONTROL_MS : MAX_BUNDLE_MS;
  return !('why' in (await tryBuild(buildNothing, ms)));
}

async function buildUntilSure(options: () => Options): Promise<Built> {
  for (let tries = 1; ; tries++) {
    const outcome = await tryBuild(options, MAX_BUNDLE_MS);
    if (!('why' in outcome)) return outcome;
    // The first try may have met a bundler that an earlier input had harmed.
    if (tries > 1 && outcome.isSuspect && (await isMachineWell(outcome)))
      throw new BundlerOverwhelmed('the bundler cannot read it');
    if (tries === MAX_TRIES)
      throw new GraderFault(
        `The bundler, which reads the program, ${outcome.why} in each of ${MAX_TRIES} tries. ` +
          'That is not the fault of the program: grade again.',
      );
  }
}

/** Builds take turns: then one that ends the bundler takes no other with it. */
let lastBuild: Promise<unknown> = Promise.resolve();

/**
 * Builds with esbuild, and with a fresh one if it dies or does not answer.
 * @param options is called for each try
 * @throws what esbuild says of the input, BundlerOverwhelmed, or GraderFault
 */
export function runBundler(options: () => Options): Promise<Built> {
  const building = lastBuild.then(() => buildUntilSure(options));
  lastBuild = building.catch(() => {});
  return building;
}
