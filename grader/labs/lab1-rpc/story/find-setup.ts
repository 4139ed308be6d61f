import type { ScriptAction } from '#harness';
import type { FindSetup } from '../../../kit/lab-kit.ts';

const isCallOf = (
  action: ScriptAction,
  ...methods: string[]
): action is ScriptAction & { do: 'invoke' } =>
  action.do === 'invoke' && methods.includes(action.method);

/** The application may only ask about an intent that exists, and reuse a name that it forgot. */
export const findSetup: FindSetup = (action, earlier) => {
  if (!isCallOf(action, 'intend', 'outcome', 'forget')) return [];
  return earlier.filter(
    (other) =>
      isCallOf(other, 'intend', 'forget') &&
      other.node === action.node &&
      other.args[0] === action.args[0],
  );
};
