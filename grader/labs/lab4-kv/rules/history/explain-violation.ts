/** Explains why a history isn't linearizable, using only facts that the recorded calls prove. */
import type { Value } from '../../../../../labs/lab4-kv/types.ts';
import { formatValue } from '../../story/labels.ts';
import { formatMs } from '../../../../kit/values.ts';
import { ifTimed } from '../../../../kit/if-timed.ts';
import { describeCall, isChange, type StoreCall } from '../facts/store-calls.ts';

export const HISTORY_RULES = [
  'exactly-once',
  'fresh-answers',
  'no-lost-update',
  'keeps-writes',
  'nothing-invented',
  'linearizable',
] as const;

/** A description of a violation, with the calls that prove it. */
export type Explanation = {
  readonly rule: (typeof HISTORY_RULES)[number];
  readonly text: string;
  readonly calls: readonly StoreCall[];
};
type History = readonly StoreCall[];

/** Returns the most specific explanation that applies. */
export function explainViolation(
  call: StoreCall,
  history: History,
  core: History,
  reason: string,
): Explanation {
  return (
    findSecondExecution(call, history) ??
    findStaleAnswer(call, history) ??
    findReappearedAppend(call, history) ??
    findLostWrite(call, history) ??
    findInventedValue(call, history) ?? {
      rule: 'linearizable',
      text: `${reason} No order of these ${core.length} calls explains all their answers.`,
      calls: core,
    }
  );
}

/** The string that a call writes, or undefined for a read or a write of null or ''. */
const writtenText = ({ operation }: StoreCall): string | undefined =>
  operation.op === 'get' ? undefined : operation.value || undefined;

/**
 * Returns the string that a call writes, unless another write contains it too. If a client reads
 * such a unique string, the call must have taken effect.
 */
function uniqueTextOf(call: StoreCall, history: History): string | undefined {
  const text = writtenText(call);
  if (text === undefined) return undefined;
  const isShared = history.some((one) => one !== call && writtenText(one)?.includes(text));
  return isShared ? undefined : text;
}

function findSecondExecution(call: StoreCall, history: History): Explanation | undefined {
  const { answer = null, client } = call;
  if (answer === null) return undefined;
  const own = uniqueTextOf(call, history);
  if (own !== undefined && answer.includes(own))
    return {
      rule: 'exactly-once',
      text:
        `${describeCall(call)} found ${formatValue(answer)}, which already contains its own ` +
        'value. An operation must return what the key held before it.',
      calls: [call],
    };
  const other = own === undefined ? undefined : findMisplacedAppend(call, own, history);
  if (other)
    return {
      rule: 'exactly-once',
      text:
        `${other.client} found ${formatValue(other.answer ?? null)}, but ${client} was told that ` +
        `it had appended ${formatValue(own ?? null)} to ${formatValue(answer)}. The append may ` +
        'have taken effect twice, or one of these results is wrong.',
      calls: [other, call],
    };
  const twice = history.find((one) => {
    const text = writtenText(one);
    const isRepeated = text !== undefined && answer.split(text).length > 2;
    return isRepeated && uniqueTextOf(one, history) !== undefined;
  });
  if (!twice) return undefined;
  return {
    rule: 'exactly-once',
    text:
      `${client} found ${formatValue(answer)}, which contains ` +
      `${formatValue(writtenText(twice) ?? null)} twice. ${twice.client} wrote it only once.`,
    calls: [twice, call],
  };
}

/**
 * Finds a call that disagrees about what came before this append. For example, appending "c"
 * returned the old value "a", but another call read "bc".
 */
const findMisplacedAppend = (
  call: StoreCall,
  own: string,
  history: History,
): StoreCall | undefined =>
  call.operation.op === 'append'
    ? history.find(
        ({ answer }) => answer?.includes(own) && !answer.includes((call.answer ?? '') + own),
      )
    : undefined;

/** Detects appended text that comes back, with a different prefix, after a put overwrote it. */
function findReappearedAppend(call: StoreCall, history: History): Explanation | undefined {
  const { answer = null, client } = call;
  for (const append of history) {
    const text = append.operation.op === 'append' ? uniqueTextOf(append, history) : undefined;
    if (text === undefined || !answer?.includes(text)) continue;
    if (answer.startsWith((append.answer ?? '') + text)) continue;
    const put = history.find(
      (one) =>
        one.operation.op === 'put' &&
        isCompletedBefore(append, one) &&
        isCompletedBefore(one, call),
    );
    if (!put) continue;
    return {
      rule: 'exactly-once',
      text:
        `${client} found ${formatValue(answer)}. ${append.client} appended ${formatValue(text)} ` +
        'only once, and a put then overwrote it, but now it is back.',
      calls: [append, put, call],
    };
  }
  return undefined;
}

/** Whether a call is known to have changed its key's value. */
const hasReplaced = ({ operation, answer }: StoreCall): boolean =>
  answer !== undefined && isChange(operation, answer);

const isCompletedBefore = (one: StoreCall, other: StoreCall): boolean => one.endOrder < other.order;

function findStaleAnswer(call: StoreCall, history: History): Explanation | undefined {
  const { client, answer = null } = call;
  if (couldHaveRecurred(answer, history)) return undefined;
  const rivals = history.filter((one) => one !== call && one.answer === answer && hasReplaced(one));
  const before = rivals.find((one) => isCompletedBefore(one, call));
  const value = formatValue(answer);
  const found = answer === null ? 'the key unset' : `the stale value ${value}`;
  const changed = answer === null ? 'set' : 'replaced';
  if (before)
    return {
      rule: hasReplaced(call) ? 'no-lost-update' : 'fresh-answers',
      text:
        `${client} found ${found}. ${describeCall(before)} had ${changed} it and ` +
        `returned${ifTimed(` at ${formatMs(before.endedAt ?? 0)},`)} before this call began.`,
      calls: [before, call],
    };
  const rival = hasReplaced(call) ? rivals[0] : undefined;
  if (!rival) return undefined;
  const action = answer === null ? 'found the key unset' : `replaced ${value}`;
  return {
    rule: 'no-lost-update',
    text:
      `${describeCall(rival)} and ${describeCall(call)} both ${action}, so one of the ` +
      'two writes is lost.',
    calls: [rival, call],
  };
}

/** Whether the key could have held this value more than once, counting its initial null. */
function couldHaveRecurred(value: Value, history: History): boolean {
  const origins = history.filter((one) => couldProduce(one, value)).length;
  return origins > (value === null ? 0 : 1);
}

/** Whether a call could have set its key to `value`. Uses the call's result, if there is one. */
export function couldProduce(
  { operation, answer }: Pick<StoreCall, 'operation'> & Partial<Pick<StoreCall, 'answer'>>,
  value: Value,
): boolean {
  if (operation.op === 'get') return false;
  if (answer !== undefined && !isChange(operation, answer)) return false;
  if (operation.op !== 'append') return operation.value === value;
  if (answer !== undefined) return (answer ?? '') + operation.value === value;
  return value?.endsWith(operation.value) ?? false;
}

/** Detects a lost write. For example, "c" was appended to "ab", but a client then read "ac". */
function findLostWrite(call: StoreCall, history: History): Explanation | undefined {
  const { answer = null, client } = call;
  if (answer === null) return undefined;
  for (const behind of history) {
    const text = behind.operation.op === 'append' ? uniqueTextOf(behind, history) : undefined;
    if (text === undefined || !behind.answer || !answer.includes(text)) continue;
    const { answer: found } = behind;
    const lost = history.find((one) => {
      const part = one === behind ? undefined : writtenText(one);
      return part !== undefined && found.includes(part) && !answer.includes(part);
    });
    if (!lost) continue;
    return {
      rule: 'keeps-writes',
      text:
        `${client} found ${formatValue(answer)}. ${behind.client} had appended ` +
        `${formatValue(text)} to a value that contained ` +
        `${formatValue(writtenText(lost) ?? null)}. That part is now missing.`,
      calls: [lost, behind, call],
    };
  }
  return undefined;
}

function findInventedValue(call: StoreCall, history: History): Explanation | undefined {
  const { answer = null, client, operation } = call;
  if (answer === null) return undefined;
  const texts = history.flatMap((one) => writtenText(one) ?? []);
  let pieces = [answer];
  for (const text of texts.toSorted((a, b) => b.length - a.length))
    pieces = pieces.flatMap((piece) => piece.split(text));
  const invented = pieces.find(
    (piece) => piece !== '' && !texts.some((one) => one.includes(piece)),
  );
  if (invented === undefined) return undefined;
  const text =
    `${client} found ${formatValue(answer)}. No client wrote ${formatValue(invented)} to ` +
    `${operation.key}.`;
  return { rule: 'nothing-invented', text, calls: [call] };
}
