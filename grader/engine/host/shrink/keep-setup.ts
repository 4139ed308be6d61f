import type { Script, ScriptAction } from '#harness';
import type { FindSetup } from '../../../kit/lab-kit.ts';

/**
 * Returns a function that tells whether a shortened script still has the setup of all its actions.
 * Without that setup, even a correct program could break a rule.
 * @param findSetup names the earlier actions of `original` that an action relies on
 */
export function createSetupCheck(
  original: Script,
  findSetup: FindSetup,
): (candidate: Script) => boolean {
  const earlier: ScriptAction[] = [];
  const setups = new Map<ScriptAction, readonly ScriptAction[]>();
  for (const { action } of original.steps) {
    setups.set(action, [...findSetup(action, earlier)]);
    earlier.push(action);
  }
  // Shrinking copies steps, but the calls and forged messages in them keep their identity.
  return ({ steps }) => {
    const kept = new Set(steps.map(({ action }) => action));
    return [...kept].every((action) => setups.get(action)?.every((one) => kept.has(one)) ?? true);
  };
}

/** Returns a function that tells whether a script still has every call up to its own end. */
export function createCallCheck(original: Script): (candidate: Script) => boolean {
  const calls = original.steps.filter(({ action }) => action.do === 'invoke');
  return ({ steps, until = Infinity }) => {
    const kept = new Set(steps.map(({ action }) => action));
    return calls.every(({ at, action }) => at > until || kept.has(action));
  };
}
