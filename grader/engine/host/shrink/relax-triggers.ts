/**
 * A shrinking pass that replaces event triggers with fixed times. If a step or fault in a script (a
 * recorded run) waits for an event, the shrinker can't remove that event's causes. For example, a
 * call triggered by a node's third restart needs all three restarts. Once the call has a fixed
 * time, the restarts can be removed.
 */
import type { Fault, Script, ScriptStep } from '#harness';
import { ddmin, exclude } from './ddmin.ts';

/** A step or fault that waits for an event. Steps use the `on` field, and faults use `when`. */
type Trigger =
  | { readonly kind: 'step'; readonly step: number }
  | { readonly kind: 'fault'; readonly step: number; readonly id: string; readonly at: number };

function findTriggers({ steps, fired: faultStartTimes }: Script): Trigger[] {
  const times = new Map(faultStartTimes);
  return steps.flatMap(({ on, action }, step): Trigger[] => {
    const stepTriggers: Trigger[] = on === undefined ? [] : [{ kind: 'step', step }];
    if (action.do !== 'plan') return stepTriggers;
    return action.plan.reduce((triggers, { id, when }) => {
      const at = when && times.get(id);
      return at === undefined ? triggers : [...triggers, { kind: 'fault', step, id, at }];
    }, stepTriggers);
  });
}

/** Replaces each trigger with the fixed time at which its event occurred. */
function useFixedTimes(script: Script, triggers: readonly Trigger[]): Script {
  const steps = script.steps.map((step, i): ScriptStep => {
    const stepTriggers = triggers.filter((trigger) => trigger.step === i);
    if (stepTriggers.length === 0) return step;
    const { action } = step;
    const retime = ({ at, when, ...fault }: Fault): Fault => {
      const found = stepTriggers.find((other) => other.kind === 'fault' && other.id === fault.id);
      return (
        found?.kind === 'fault' ? { ...fault, at: found.at } : { ...fault, at, when }
      ) as Fault;
    };
    const retimed = action.do === 'plan' ? { ...action, plan: action.plan.map(retime) } : action;
    if (!stepTriggers.some(({ kind }) => kind === 'step')) return { ...step, action: retimed };
    // Run the step after everything else in the same microsecond.
    return { at: step.at, after: Number.MAX_SAFE_INTEGER, action: retimed };
  });
  return { ...script, steps };
}

/** Triggers on the next matching event, not the nth: `durable bank #3` becomes `durable bank`. */
function useNextEvent(script: Script, triggers: readonly Trigger[]): Script {
  const isSelected = (i: number): boolean =>
    triggers.some(({ kind, step }) => kind === 'step' && step === i);
  const steps = script.steps.map((step, i) =>
    step.on !== undefined && isSelected(i) ? { ...step, on: step.on.replace(/ #\d+$/, '') } : step,
  );
  return { ...script, steps };
}

type TryCandidate = (script: Script) => Promise<Script | undefined>;

/** Applies `change` to as many triggers as possible while the script still fails. */
async function changeTriggers(
  script: Script,
  triggers: readonly Trigger[],
  change: (script: Script, triggers: readonly Trigger[]) => Script,
  tryCandidate: TryCandidate,
): Promise<Script> {
  let changed = script;
  // Use delta debugging to minimize the set of triggers that stay unchanged.
  await ddmin(triggers, async (kept) => {
    const result = await tryCandidate(change(script, exclude(triggers, kept)));
    changed = result ?? changed;
    return result !== undefined;
  });
  return changed;
}

/** Replaces triggers with fixed times where possible, and weakens those that remain. */
export async function relaxTriggers(script: Script, tryCandidate: TryCandidate): Promise<Script> {
  const timed = await changeTriggers(script, findTriggers(script), useFixedTimes, tryCandidate);
  const numbered = findTriggers(timed).filter(
    ({ kind, step }) => kind === 'step' && timed.steps[step]?.on?.includes('#'),
  );
  return changeTriggers(timed, numbered, useNextEvent, tryCandidate);
}
