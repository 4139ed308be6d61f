/** Checks the result of reading a cart or a register. */
import type { Bounds } from './bounds.ts';
import { canEndWrites, type Call, type Duty, type Write } from './calls.ts';
import type { GossipContext, RuleId } from './rule-texts.ts';
import { describeDuty, describeRead, describeRequest, listCallsOf, prove, quote } from './words.ts';

export type Check = {
  readonly report: GossipContext['report'];
  readonly bounds: Bounds;
  readonly call: Call;
  /** The earlier writes to the call's key. */
  readonly writes: readonly Write[];
};

/** The rule that is violated when a write is missing, by the reason the write was required. */
export const RULE_OF_DUTY = {
  spread: 'spreads',
  seen: 'session-goes-forward',
  cause: 'causes-first',
} as const satisfies Record<string, RuleId>;

/** Returns the value of an add or put, or undefined for other writes. */
export const textOf = ({ change }: Write): string | undefined =>
  change.kind === 'add' || change.kind === 'put' ? change.value : undefined;

/**
 * Checks the values that a read returned. Returns the writes that the result definitely shows,
 * because each is the only possible source of its value.
 * @param forgivesForm whether a value may appear once for each write of that value
 */
export function checkTexts(check: Check, found: readonly string[], forgivesForm: boolean): Write[] {
  const { report, call, writes } = check;
  const sources = new Map(found.map((text) => [text, [] as Write[]]));
  const isTooOften = (text: string): boolean =>
    found.filter((one) => one === text).length >
    Math.max(1, forgivesForm ? writes.filter((write) => textOf(write) === text).length : 1);
  const twice = sources.size < found.length ? found.find(isTooOften) : undefined;
  if (twice !== undefined) {
    const text = `${describeRead(call)} returned ${quote(twice)} more than once.`;
    const origins = writes.filter((write) => textOf(write) === twice).slice(-2);
    report('nothing-invented', call.node, text, prove(...origins.map((one) => one.call), call));
  }
  for (const write of writes) {
    const text = textOf(write);
    if (text === undefined) continue;
    const shown = sources.get(text);
    if (shown) shown.push(write);
    else checkMissing(check, write, text);
  }
  const checkAll = (): Write[] =>
    [...sources].flatMap(([text, all]) => checkShown(check, text, all));
  // Check twice: the first pass may reveal a put that supersedes a value it already accepted.
  if (found.length > 1 && writes[0]?.change.kind === 'put') checkAll();
  return checkAll();
}

/** Whether the first write would supersede the second, provided that its replica had the second. */
export function isAimedAt(ender: Write, write: Write): boolean {
  const [{ change }, text] = [ender, textOf(write)];
  if (ender === write || text === undefined) return false;
  return change.kind === 'put' || (change.kind === 'remove' && change.value === text);
}

function describeRival(rival: Write, write: Write): string {
  const why = isAimedAt(rival, write)
    ? `${rival.call.node} didn't have the ${write.change.kind} at that point`
    : 'it removes a different item';
  const request = describeRequest(rival.change);
  return ` \`${request}\` on ${rival.call.node} doesn't supersede it: ${why}.`;
}

function checkMissing({ report, bounds, call, writes }: Check, write: Write, text: string): void {
  if (write.ended.has(call.node)) return bounds.prove(write.ended, call);
  const duty = bounds.findDuty(write.arrived, call);
  if (!duty) return;
  if (write.possibleEnders.some((ender) => bounds.mayHave(call, ender)))
    return bounds.prove(write.ended, call);
  const why = describeDuty(duty, call, `that ${write.change.kind}`);
  const cause = bounds.suggestCause(duty, call, write);
  // Look for a put or remove that a faulty merge may have allowed to supersede the write.
  const enders = writes.filter((one) => canEndWrites(one.change) && bounds.mayHave(call, one));
  const recent =
    duty.kind === 'own' ? enders.findLast((one) => one.call.at >= duty.call.at) : undefined;
  const aimed = cause === '' ? enders.findLast((one) => isAimedAt(one, write)) : undefined;
  const rival = aimed ?? recent;
  report(
    duty.kind === 'own' ? 'keeps-writes' : RULE_OF_DUTY[duty.kind],
    call.node,
    `${describeRead(call)} didn't return ${quote(text)}, although ${why}.` +
      `${cause}${rival ? describeRival(rival, write) : ''}`,
    prove(write.call, rival?.call, ...listCallsOf(duty), call),
  );
}

type End = { readonly duty: Duty; readonly ender: Write | undefined };

/** Returns the reason why this answer must treat a write as superseded, if there is one. */
function findEnd({ bounds, call }: Check, write: Write): End | undefined {
  for (const ender of write.certainEnders) {
    const duty = bounds.findDuty(ender.arrived, call);
    if (duty) return { duty, ender };
  }
  const duty = bounds.findDuty(write.ended, call);
  if (!duty) return undefined;
  const ender = write.possibleEnders.find((one) => bounds.mayHave(duty.call, one));
  return { duty, ender };
}

function checkShown(check: Check, text: string, all: readonly Write[]): Write[] {
  const { bounds, call } = check;
  const possible = all.filter((write) => bounds.mayHave(call, write));
  const live = possible.filter((write) => !findEnd(check, write));
  const [only] = live;
  if (only && live.length === 1) {
    bounds.prove(only.arrived, call);
    return live;
  }
  if (only) return [];
  const last = possible.at(-1);
  const end = last && findEnd(check, last);
  if (last && end) reportReturn(check, text, last, end);
  else reportInvention(check, text, all.at(-1));
  return [];
}

function reportReturn(check: Check, text: string, write: Write, { duty, ender }: End): void {
  const { report, bounds, call } = check;
  const replacement = ender && textOf(ender);
  const what =
    replacement === undefined
      ? `the ${ender ? 'remove' : 'write'} that superseded it`
      : `the put of ${quote(replacement)} that replaced it`;
  // If the remove or put could have arrived, a faulty merge is more likely than slow gossip.
  const hasArrived = duty.kind === 'spread' && (!ender || bounds.mayHave(call, ender));
  report(
    duty.kind === 'own' || hasArrived ? 'removed-stays-removed' : RULE_OF_DUTY[duty.kind],
    call.node,
    `${describeRead(call)} returned ${quote(text)}, although ` +
      `${describeDuty(duty, call, what)}.${bounds.suggestCause(duty, call, ender ?? write)}`,
    prove(write.call, ender?.call, ...listCallsOf(duty), call),
  );
}

function reportInvention({ report, call }: Check, text: string, write: Write | undefined): void {
  let why = 'no client has written that value to this key';
  if (write?.call.outcome === 'not-yet') why = 'the write of that value was refused with not-yet';
  else if (write) why = `no message from ${write.call.node} could have carried it there`;
  const said = `${describeRead(call)} returned ${quote(text)}, but ${why}.`;
  report('nothing-invented', call.node, said, prove(write?.call, call));
}
