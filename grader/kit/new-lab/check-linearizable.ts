import type { EventOf, Plain, Verdict } from '#harness';
import { citeCall, describeCall, quote, type RecordedCall } from '../calls/call-history.ts';
import type { Evidence, Monitor } from '../monitor.ts';
import { joinNames, toText } from '../values.ts';
import type { CallModel } from './call-model.ts';
import type { LabRule, RuleContext, RuleText } from './define-rule.ts';
import { Specification, type SpecificationOptions } from './specification.ts';

export type LinearizableOptions = Partial<RuleText> & SpecificationOptions;

/** Each check searches the whole history, so a longer one is checked only as it grows by half. */
const SHORT_HISTORY = 100;
/** How many calls a report's sentence names. Its proof has the others too. */
const MAX_NAMED = 3;

/** A result that is wrong in any order gets this many of the latest other calls as context. */
const MAX_CONTEXT = 3;

const describeResult = ({ value, isVoid }: EventOf<'return'>): string => {
  if (isVoid) return 'done';
  return typeof value === 'string' ? quote(value) : toText(value);
};

const describeReturn = ({ node, method, args }: EventOf<'invoke'>, answered: EventOf<'return'>) =>
  `${describeCall(method, args)} on ${node} returns` +
  (answered.isVoid ? '' : ` ${describeResult(answered)}`);

/** Says what the model held, and which calls led there. A lone wrong result shows neither. */
function explainLoneCall(
  specification: Specification,
  calls: readonly RecordedCall[],
  wrong: RecordedCall,
): { text: string; proof: Evidence[] } {
  const others = calls.filter((call) => call !== wrong && call.begin < wrong.end);
  const state = specification.findState(others);
  const latest = others.filter(({ asked }) => !specification.isRead(asked)).slice(-MAX_CONTEXT);
  return {
    text: state === undefined ? '' : ` After the other calls, the state could be ${toText(state)}.`,
    proof: latest.flatMap((call) => citeCall(call, describeResult).slice(-1)),
  };
}

function reportViolation(
  { report }: RuleContext,
  specification: Specification,
  calls: readonly RecordedCall[],
  { core, blind }: Verdict & { status: 'no' },
): void {
  const select = (indexes: readonly number[]): RecordedCall[] =>
    indexes.flatMap((i) => calls[i] ?? []).toSorted((a, b) => a.end - b.end);
  const involved = select(core);
  const withResults = select(core.filter((i) => !blind.includes(i)));
  const named = (withResults.length > 0 ? withResults : involved).slice(-MAX_NAMED);
  const results = named.flatMap(({ asked, answered }) =>
    answered ? [describeReturn(asked, answered)] : [],
  );
  const others = involved.length > named.length ? ', given the other calls' : '';
  const text = `There is no valid order of the calls in which ${joinNames(results)}${others}.`;
  const proof = involved.flatMap((call) => citeCall(call, describeResult));
  const [first, second] = involved;
  const extra = first && !second ? explainLoneCall(specification, calls, first) : undefined;
  const rows = [...(extra?.proof ?? []), ...proof].toSorted((a, b) => a.at - b.at);
  report(named.at(-1)?.asked.node ?? '', text + (extra?.text ?? ''), rows);
}

function watchCalls(context: RuleContext, specification: Specification): Monitor {
  const history = specification.createHistory();
  /** For each long history, identified by its first call: its length when it was last checked. */
  const checkedLengths = new Map<RecordedCall | undefined, number>();

  function check(calls: readonly RecordedCall[]): void {
    if (calls.length > SHORT_HISTORY) checkedLengths.set(calls[0], calls.length);
    const verdict = specification.check(calls);
    if (verdict.status === 'no') reportViolation(context, specification, calls, verdict);
  }

  return {
    observe(event) {
      if (!('method' in event) || !specification.covers(event.method)) return;
      const returned = history.observe(event);
      if (!returned) return;
      const calls = history.listRelated(returned.asked);
      if (calls.length >= 1.5 * (checkedLengths.get(calls[0]) ?? 0)) check(calls);
    },
    finish() {
      for (const calls of history.groups) if (calls.length > SHORT_HISTORY) check(calls);
    },
  };
}

/**
 * Creates the rule that the calls of a run are linearizable with respect to a model.
 * @example
 *   checkLinearizable({
 *     initial: 0,
 *     step: (last, _call, result) => ((result ?? last + 1) === last + 1 ? last + 1 : undefined),
 *   });
 */
export function checkLinearizable<State extends Plain>(
  model: CallModel<State>,
  options: LinearizableOptions = {},
): LabRule {
  if (model?.initial === undefined || typeof model.step !== 'function')
    throw new TypeError('checkLinearizable needs a model: { initial, step(state, call, result) }');
  const { id = 'linearizable', keyOf: _keyOf, isUnknown: _isUnknown, ...fields } = options;
  const specification = new Specification(id, model, options);
  return {
    id,
    sentence: 'Calls appear to execute one at a time, consistent with real-time order.',
    note: '17-consistency#linearizability',
    question: 'Which node determined the last result, and what did it know about the other calls?',
    ...fields,
    specification,
    watch: (context) => watchCalls(context, specification),
  };
}
