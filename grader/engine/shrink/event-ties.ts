import type { Fault, Script, ScriptStep } from '#harness';
import { ddmin, exclude } from './ddmin.ts';

/** A *tie* is a step or fault in a script that is triggered by an event instead of a fixed time. */
type EventTie =
  | { readonly kind: 'step'; readonly step: number }
  | { readonly kind: 'fault'; readonly step: number; readonly id: string; readonly at: number };

function findTies({ steps, fired }: Script): EventTie[] {
  const times = new Map(fired);
  return steps.flatMap(({ on, action }, step): EventTie[] => {
    const own: EventTie[] = on === undefined ? [] : [{ kind: 'step', step }];
    if (action.do !== 'plan') return own;
    return action.plan.reduce((ties, { id, when }) => {
      const at = when && times.get(id);
      return at === undefined ? ties : [...ties, { kind: 'fault', step, id, at }];
    }, own);
  });
}

/** Replaces each tie with the fixed time at which its event occurred. */
function removeEventTies(script: Script, ties: readonly EventTie[]): Script {
  const steps = script.steps.map((step, i): ScriptStep => {
    const mine = ties.filter((tie) => tie.step === i);
    if (mine.length === 0) return step;
    const { action } = step;
    const retime = ({ at, when, ...fault }: Fault): Fault => {
      const tie = mine.find((one) => one.kind === 'fault' && one.id === fault.id);
      return (tie?.kind === 'fault' ? { ...fault, at: tie.at } : { ...fault, at, when }) as Fault;
    };
    const freed = action.do === 'plan' ? { ...action, plan: action.plan.map(retime) } : action;
    if (!mine.some(({ kind }) => kind === 'step')) return { ...step, action: freed };
    // Run the step after everything else in the same microsecond.
    return { at: step.at, after: Number.MAX_SAFE_INTEGER, action: freed };
  });
  return { ...script, steps };
}

/** Triggers each step on the next matching event instead of on the nth one. */
function tieToFirstEvent(script: Script, ties: readonly EventTie[]): Script {
  const mine = (i: number): boolean => ties.some(({ kind, step }) => kind === 'step' && step === i);
  const steps = script.steps.map((step, i) =>
    step.on !== undefined && mine(i) ? { ...step, on: step.on.replace(/ #\d+$/, '') } : step,
  );
  return { ...script, steps };
}

type FindFailing = (script: Script) => Promise<Script | undefined>;

/** Applies `how` to as many ties as possible while the script still fails. */
async function changeTies(
  script: Script,
  ties: readonly EventTie[],
  how: (script: Script, ties: readonly EventTie[]) => Script,
  failing: FindFailing,
): Promise<Script> {
  let changed = script;
  await ddmin(ties, async (left) => {
    const found = await failing(how(script, exclude(ties, left)));
    changed = found ?? changed;
    return found !== undefined;
  });
  return changed;
}

/**
 * Removes a script's dependencies on events where possible. For example, an operation triggered by
 * a node's third restart gets a fixed time instead, so that the restarts can be removed.
 */
export async function loosenTies(script: Script, failing: FindFailing): Promise<Script> {
  const free = await changeTies(script, findTies(script), removeEventTies, failing);
  const counted = findTies(free).filter(
    ({ kind, step }) => kind === 'step' && free.steps[step]?.on?.includes('#'),
  );
  return changeTies(free, counted, tieToFirstEvent, failing);
}
