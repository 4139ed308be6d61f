/** Searches for a linearization with a fixed number of steps, so that every machine agrees. */
import { canonical, checkModel, type ModelOperation, type Plain, type Verdict } from '#harness';
import type { Call, CallModel } from './call-model.ts';

type History = readonly ModelOperation<Call, Plain>[];

/** About a second of work, which ends well before the watchdog's limit. */
const MAX_STEPS = 15_000_000;
const FIRST_TRY_STEPS = MAX_STEPS / 50;
const GUIDED_STEPS = MAX_STEPS / 5;

/** Serializes a string or a list without its closing character, so that appends extend the text. */
const toOpenText = (value: Plain): string => canonical(value).slice(0, -1);

/**
 * A read of a string or a list shows the order of the appends before it. This returns a model that
 * allows only the states on the way to the longest result, or beyond it. An order that it accepts
 * is valid, but its rejection proves nothing.
 */
function followLongestResult(model: CallModel<Plain>, history: History): CallModel<Plain> {
  const longest = history
    .map(({ output = null }) => toOpenText(output))
    .reduce((a, b) => (b.length > a.length ? b : a), '');
  return {
    ...model,
    step(state, call, result) {
      const next = model.step(state, call, result);
      if (next === undefined) return undefined;
      const text = toOpenText(next);
      return longest.startsWith(text) || text.startsWith(longest) ? next : undefined;
    },
  };
}

export function searchWithinBudget(model: CallModel<Plain>, history: History): Verdict {
  let verdict = checkModel(model, history, { maxSteps: FIRST_TRY_STEPS });
  if (verdict.status === 'unknown')
    verdict = checkModel(followLongestResult(model, history), history, { maxSteps: GUIDED_STEPS });
  // A violation needs the real model, and all of the steps to find the few calls that show it.
  return verdict.status === 'yes' ? verdict : checkModel(model, history, { maxSteps: MAX_STEPS });
}
