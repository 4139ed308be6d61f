/**
 * Minimizes a failing run's *script*: its recorded calls, faults and message deliveries. If the
 * budget runs out, some of the remaining faults may be unnecessary. It never removes the setup that
 * a remaining call needs, or a node, which would be an outage that the scenario didn't inject.
 */
import type { Script } from '#harness';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { TERMINATION_RULE } from '../../run/verdict.ts';
import type { Violation } from '../../../kit/monitor.ts';
import { ddmin, exclude } from './ddmin.ts';
import { createCallCheck, createSetupCheck } from './keep-setup.ts';
import { relaxTriggers } from './relax-triggers.ts';
import { removeInBulk } from './remove-in-bulk.ts';
import { testFaults, type TestedScript } from './test-faults.ts';
import type { ShrinkStopReason } from '../../protocol/shrinking.ts';
import { ShrinkTrials, type RunScript, type TrialOptions } from './shrink-trials.ts';
import { simplifyRoles } from './simpler-roles.ts';
import {
  cutScriptAt,
  listScriptFaults,
  splitIntoPieces,
  removeNotes,
  removePieces,
  type ScriptPiece,
} from '../../run/script-pieces.ts';

/** The shortest script found that still violates the rule. */
export type ShrinkResult = TestedScript & {
  readonly end: ShrinkStopReason;
  readonly runs: number; // How many trial runs the search took.
};

/** Selects the pieces (removable parts of a script) to try removing. */
type Phase = (script: Script) => readonly ScriptPiece[];

async function reducePieces(script: Script, phase: Phase, trials: ShrinkTrials): Promise<Script> {
  const pieces = trials.stopReason ? [] : phase(script);
  let shortest = script;
  await ddmin(pieces, async (kept) => {
    const stillFailing = await trials.tryCandidate(removePieces(script, exclude(pieces, kept)));
    shortest = stillFailing ?? shortest;
    return stillFailing !== undefined;
  });
  return shortest;
}

const LATENCIES: ScriptPiece = { kind: 'latencies' };

const PHASES: readonly Phase[] = [
  (script) => splitIntoPieces(script).faults,
  (script) => splitIntoPieces(script).datagramFaults,
  (script) => splitIntoPieces(script).operations,
  // `fates` records what the network did to each datagram.
  (script) => (script.fates.some(([, { latency }]) => latency !== undefined) ? [LATENCIES] : []),
];

/** Measures a script by what a reader has to understand: its faults and operations. */
function countPieces(script: Script): number {
  return listScriptFaults(script).length + splitIntoPieces(script).operations.length;
}

/** Gives event-triggered steps fixed times, then runs each phase, until nothing changes. */
async function reduceAll(script: Script, trials: ShrinkTrials): Promise<Script> {
  let shortest = script;
  for (;;) {
    const roundStart = shortest;
    shortest = await relaxTriggers(shortest, (relaxed) => trials.tryCandidate(relaxed));
    for (const phase of PHASES) shortest = await reducePieces(shortest, phase, trials);
    if (shortest === roundStart) return shortest;
  }
}

/** A script with fewer pieces than this isn't worth trying with other seeds. */
const SHORT_SCRIPT_PIECES = 4;
const MAX_OTHER_SEEDS = 12;

/**
 * Tries to escape a local minimum: with different random timers, pauses and torn (partial) saves,
 * the same faults may violate the rule in fewer steps.
 */
async function tryOtherSeeds(script: Script, trials: ShrinkTrials): Promise<Script> {
  // A forged message may copy a random ID. With another seed, it would belong to a different call.
  if (script.steps.some(({ action }) => action.do === 'forge')) return script;
  let shortest = script;
  for (let n = 1; n <= MAX_OTHER_SEEDS && countPieces(shortest) >= SHORT_SCRIPT_PIECES; n++) {
    const reseeded = await trials.tryCandidate({ ...shortest, seed: `${script.seed}~${n}` });
    if (!reseeded) continue;
    const candidate = await reduceAll(reseeded, trials);
    if (!trials.stopReason && countPieces(candidate) < countPieces(shortest)) shortest = candidate;
  }
  return shortest;
}

export type ShrinkOptions = TrialOptions & {
  /** The rule judges the whole run, so nothing can be removed. */
  readonly needsWholeRun?: boolean;
  /** A call may be waiting for another one, so only faults can be removed. */
  readonly needsAllCalls?: boolean;
  /** The failure won't be shown, so only truncate the run. Shrinking is deferred until replay. */
  readonly truncateOnly?: boolean;
  /** Proposes smaller workloads for this lab's nodes. */
  readonly proposeWorkloads?: LabKit['simplifyRoles'];
  readonly findSetup?: LabKit['findSetup'];
};

/**
 * Shrinks a failing run to a shorter one that breaks the same rule, by removing faults, operations
 * and everything after the violation. If `end` is 'minimal', no single piece can be removed.
 */
export async function shrinkScript(
  script: Script,
  violation: Violation,
  run: RunScript,
  {
    needsWholeRun = false,
    needsAllCalls = false,
    truncateOnly = false,
    proposeWorkloads,
    findSetup,
    ...options
  }: ShrinkOptions = {},
): Promise<ShrinkResult> {
  const noTrials = { runsWithoutFault: [], runs: 0 };

  // If the scenario never finished, we can't shrink: the script doesn't say what it waited for.
  const neverFinished = violation.rule === TERMINATION_RULE;
  if (needsWholeRun || neverFinished) return { script, end: 'not-possible', ...noTrials };

  const truncated = cutScriptAt(script, violation.at);
  if (truncateOnly) return { script: truncated, end: 'put-off', ...noTrials };

  const hasSetup = needsAllCalls
    ? createCallCheck(truncated)
    : findSetup && createSetupCheck(truncated, findSetup);
  const trials = new ShrinkTrials(violation, run, { ...options, hasSetup });
  await trials.tryCandidate(truncated);

  const simplified = proposeWorkloads
    ? await simplifyRoles(truncated, proposeWorkloads, (simpler) => trials.tryCandidate(simpler))
    : truncated;
  const trimmed = trials.isLong ? await removeInBulk(simplified, trials) : simplified;

  let end: ShrinkStopReason = 'minimal';
  const reduce = async (unreduced: Script): Promise<Script> => {
    const reduced = await reduceAll(unreduced, trials);
    end = trials.stopReason ?? 'minimal';
    return reduced;
  };
  const shortest = await tryOtherSeeds(await reduce(trimmed), trials);
  const tested = await testFaults(shortest, trials, reduce);
  return { ...tested, script: removeNotes(tested.script), end, runs: trials.runs };
}
