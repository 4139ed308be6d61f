import type { Fault, Script, ScriptStep } from '#harness';
import { ddmin, exclude } from './ddmin.ts';

/** A *tie* is a step or fault in a recorded run that is triggered by an event, not a fixed time. */
type EventTie =
  | { readonly kind: 'step'; readonly step: number }
  | { readonly kind: 'fault'; readonly step: number; readonly id: string; readonly at: number };

function findTies({ steps, fired }: Script): EventTie[] {
  const times = new Map(fired);
  return steps.flatMap(({ on, action }, step): EventTie[] => {
    const stepTies: EventTie[] = on === undefined ? [] : [{ kind: 'step', step }];
    if (action.do !== 'plan') return stepTies;
    return action.plan.reduce((ties, { id, when }) => {
      const at = when && times.get(id);
      return at === undefined ? ties : [...ties, { kind: 'fault', step, id, at }];
    }, stepTies);
  });
}

/** Replaces each tie with the fixed time at which its event occurred. */
function removeEventTies(script: Script, ties: readonly EventTie[]): Script {
  const steps = script.steps.map((step, i): ScriptStep => {
    const stepTies = ties.filter((tie) => tie.step === i);
    if (stepTies.length === 0) return step;
    const { action } = step;
    const retime = ({ at, when, ...fault }: Fault): Fault => {
      const tie = stepTies.find((other) => other.kind === 'fault' && other.id === fault.id);
      return (tie?.kind === 'fault' ? { ...fault, at: tie.at } : { ...fault, at, when }) as Fault;
    };
    const retimed = action.do === 'plan' ? { ...action, plan: action.plan.map(retime) } : action;
    if (!stepTies.some(({ kind }) => kind === 'step')) return { ...step, action: retimed };
    // Run the step after everything else in the same microsecond.
    return { at: step.at, after: Number.MAX_SAFE_INTEGER, action: retimed };
  });
  return { ...script, steps };
}

/** Triggers each step on the next matching event instead of on the nth one. */
function tieToFirstEvent(script: Script, ties: readonly EventTie[]): Script {
  const isTied = (i: number): boolean =>
    ties.some(({ kind, step }) => kind === 'step' && step === i);
  const steps = script.steps.map((step, i) =>
    step.on !== undefined && isTied(i) ? { ...step, on: step.on.replace(/ #\d+$/, '') } : step,
  );
  return { ...script, steps };
}

type TryCandidate = (script: Script) => Promise<Script | undefined>;

/** Applies `change` to as many ties as possible while the script still fails. */
async function changeTies(
  script: Script,
  ties: readonly EventTie[],
  change: (script: Script, ties: readonly EventTie[]) => Script,
  tryCandidate: TryCandidate,
): Promise<Script> {
  let changed = script;
  await ddmin(ties, async (kept) => {
    const result = await tryCandidate(change(script, exclude(ties, kept)));
    changed = result ?? changed;
    return result !== undefined;
  });
  return changed;
}

/**
 * Removes a script's dependencies on events where possible. For example, an operation triggered by
 * a node's third restart gets a fixed time instead, so that the restarts can be removed.
 */
export async function relaxTriggers(script: Script, tryCandidate: TryCandidate): Promise<Script> {
  const untied = await changeTies(script, findTies(script), removeEventTies, tryCandidate);
  const nthTies = findTies(untied).filter(
    ({ kind, step }) => kind === 'step' && untied.steps[step]?.on?.includes('#'),
  );
  return changeTies(untied, nthTies, tieToFirstEvent, tryCandidate);
}
