/** Runs a lab's solution repeatedly, corrupting one value in each run. */
import { createDice, type Dice, type Script, type TraceEvent } from '#harness';
import { solutionEntry } from '../../../../course/paths.ts';
import { loadKit, loadProgram } from '../../../../labs/run-scenario.ts';
import { runOnce } from '../../../../engine/run/run.ts';
import { readSuite, type SuiteEntry } from '../../../../engine/parent/scenarios/suite.ts';
import type { NodeProgram } from '../../../../kit/lab-kit.ts';
import type { Lab } from '../../../../labs/index.ts';
import type { LabView } from '../../../../viewer/lab-view.ts';
import { showEverywhere, type LabParts, type ShownRun } from './show-everywhere.ts';
import { tapProgram, type Tap } from './tap-program.ts';
import { listPaths, replaceAt, WRONG_VALUES, type Path } from './wrong-values.ts';

export type FuzzOptions = {
  readonly seed: string;
  readonly scenarios: number;
  readonly runsPerScenario: number;
  /** Caps the length of a run, so that no scenario dominates the test's time. */
  readonly maxEvents: number;
};

export type FuzzedRun = {
  /** The scenario, and where and how the value was corrupted. */
  readonly description: string;
  readonly rule?: string | undefined;
  /** The stack trace, if our code threw. */
  readonly exception: string | undefined;
};

/** A position inside one of the values that a run emits. */
type Place = {
  /** The value's sequence number in the run. */
  readonly number: number;
  readonly channel: string;
  readonly path: Path;
  /** Channel and path, without the names and numbers that differ from value to value. */
  readonly kind: string;
};
type Fuzzer = LabParts & FuzzOptions & { readonly program: NodeProgram };

async function runTapped(fuzzer: Fuzzer, entry: SuiteEntry, tap: Tap, events: TraceEvent[] = []) {
  const { kit, seed, maxEvents } = fuzzer;
  let script: Script | undefined;
  const run = await runOnce({
    kit,
    scenario: { ...entry.scenario, limits: { ...entry.scenario.limits, events: maxEvents } },
    program: tapProgram(fuzzer.program, tap),
    seed,
    observers: [(event) => void events.push(event)],
    onScript: (one) => void (script = one),
  });
  return { entry, run, events, script };
}

async function findPlaces(fuzzer: Fuzzer, entry: SuiteEntry): Promise<Place[]> {
  const places: Place[] = [];
  let count = 0;
  await runTapped(fuzzer, entry, (channel, value) => {
    const number = count++;
    for (const path of listPaths(value)) {
      const fields = path.map((key) => (/^[a-z]{2,}$/i.test(key) ? key : '*'));
      places.push({ number, channel, path, kind: `${channel}: ${fields.join('.')}` });
    }
    return value;
  });
  return places;
}

/** Matches JavaScript's own errors, as opposed to our deliberate validation errors. */
const ACCIDENT = /^Cannot |is not (a function|iterable)|^Invalid /;

/** Finds an exception that our code threw, even if the program was blamed for it. */
function findOwnException({ run, events }: ShownRun): string | undefined {
  if (run.verdict === 'broken') return run.stack;
  const bug = events.find((event) => event.type === 'bug')?.error;
  const frame = /^\s+at .*:\d+:\d+\)?$/m.exec(bug?.stack ?? '')?.[0] ?? '';
  const isOurs = /grader[\\/](labs|kit)[\\/]/.test(frame) && ACCIDENT.test(bug?.message ?? '');
  return isOurs ? `blamed on the program: ${bug?.stack}` : undefined;
}

async function tryValue(fuzzer: Fuzzer, entry: SuiteEntry, place: Place, wrong: unknown) {
  const events: TraceEvent[] = [];
  let [count, from] = [0, 0];
  const tap: Tap = (_, value) => {
    if (count++ !== place.number) return value;
    from = events.length;
    return replaceAt(value, place.path, wrong);
  };
  try {
    const shown = { ...(await runTapped(fuzzer, entry, tap, events)), from };
    showEverywhere(fuzzer, shown);
    return { rule: shown.run.violation?.rule, exception: findOwnException(shown) };
  } catch (error) {
    return { exception: (error as Error).stack };
  }
}

/** Picks at random among the least-tried names. */
function drawRare(dice: Dice, names: readonly string[], tries: Map<string, number>): string {
  const least = Math.min(...names.map((name) => tries.get(name) ?? 0));
  const name = dice.pick(names.filter((one) => (tries.get(one) ?? 0) === least));
  tries.set(name, least + 1);
  return name;
}

/**
 * Picks a position to corrupt. It picks the channel (such as `save`) first, because saved logs have
 * so many positions that they would dominate a uniform choice.
 */
function drawPlace(dice: Dice, places: readonly Place[], tries: Map<string, number>): Place {
  const channel = drawRare(dice, [...new Set(places.map((one) => one.channel))], tries);
  const inChannel = places.filter((one) => one.channel === channel);
  const kind = drawRare(dice, [...new Set(inChannel.map((one) => one.kind))], tries);
  return dice.pick(inChannel.filter((one) => one.kind === kind));
}

export async function* fuzzLab(lab: Lab, options: FuzzOptions): AsyncGenerator<FuzzedRun> {
  const { view } = (await import(`../../../../labs/${lab.folder}/view.ts`)) as { view: LabView };
  const [kit, suite] = [await loadKit(lab.id), await readSuite(lab)];
  const program = await loadProgram(solutionEntry(lab), lab);
  const fuzzer = { ...options, lab, kit, view, suite, program };
  const dice = createDice(options.seed, lab.id);
  const tries = new Map<string, number>();
  for (const entry of dice.shuffled(suite).slice(0, options.scenarios)) {
    const places = await findPlaces(fuzzer, entry);
    for (let i = 0; i < options.runsPerScenario && places.length > 0; i++) {
      const place = drawPlace(dice, places, tries);
      const wrong = WRONG_VALUES[dice.integer(0, WRONG_VALUES.length - 1)];
      const where = [place.channel, ...place.path].join('.');
      const description = `${entry.id}, value ${place.number}: ${where} = ${JSON.stringify(wrong)}`;
      yield { description, ...(await tryValue(fuzzer, entry, place, wrong)) };
    }
  }
}
