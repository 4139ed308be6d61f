/** Checks the result of reading a cart or a register. */
import type { Bounds } from './bounds.ts';
import { canSupersede, type Call, type Obligation, type Write } from './calls.ts';
import type { GossipContext, RuleId } from './rule-texts.ts';
import {
  describeObligation,
  describeRead,
  describeRequest,
  listCallsOf,
  prove,
  quote,
} from './describe.ts';

export type Check = {
  readonly report: GossipContext['report'];
  readonly bounds: Bounds;
  readonly call: Call;
  /** The earlier writes to the call's key. */
  readonly writes: readonly Write[];
};

/** Maps each kind of obligation to the rule that a read violates by not meeting it. */
export const OBLIGATION_RULES = {
  spread: 'spreads',
  seen: 'session-goes-forward',
  cause: 'causes-first',
} as const satisfies Record<string, RuleId>;

/** Returns the value of an add or put, or undefined for other writes. */
export const writtenValue = ({ change }: Write): string | undefined =>
  change.kind === 'add' || change.kind === 'put' ? change.value : undefined;

/**
 * Checks the values that a read returned, and returns the writes that the read must have seen. A
 * write is included if no other write could have produced one of the values.
 * @param forgivesForm whether to allow duplicates: a value written twice may be listed twice
 */
export function checkValues(
  check: Check,
  found: readonly string[],
  forgivesForm: boolean,
): Write[] {
  const { report, call, writes } = check;
  const sources = new Map(found.map((text) => [text, [] as Write[]]));
  const isTooOften = (text: string): boolean =>
    found.filter((one) => one === text).length >
    Math.max(1, forgivesForm ? writes.filter((write) => writtenValue(write) === text).length : 1);
  const twice = sources.size < found.length ? found.find(isTooOften) : undefined;
  if (twice !== undefined) {
    const text = `${describeRead(call)} returned ${quote(twice)} more than once.`;
    const origins = writes.filter((write) => writtenValue(write) === twice).slice(-2);
    report('nothing-invented', call.node, text, prove(...origins.map((one) => one.call), call));
  }
  for (const write of writes) {
    const text = writtenValue(write);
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

/** Whether `superseder` would overwrite or remove `write`, assuming that it had seen `write`. */
export function wouldSupersede(superseder: Write, write: Write): boolean {
  const [{ change }, text] = [superseder, writtenValue(write)];
  if (superseder === write || text === undefined) return false;
  return change.kind === 'put' || (change.kind === 'remove' && change.value === text);
}

function describeRival(rival: Write, write: Write): string {
  const why = wouldSupersede(rival, write)
    ? `${rival.call.node} didn't have the ${write.change.kind} at that point`
    : 'it removes a different item';
  const request = describeRequest(rival.change);
  return ` \`${request}\` on ${rival.call.node} doesn't supersede it: ${why}.`;
}

function checkMissing({ report, bounds, call, writes }: Check, write: Write, text: string): void {
  if (write.ended.has(call.node)) return bounds.prove(write.ended, call);
  const obligation = bounds.findObligation(write.arrived, call);
  if (!obligation) return;
  if (write.possibleSuperseders.some((superseder) => bounds.mayHave(call, superseder)))
    return bounds.prove(write.ended, call);
  const why = describeObligation(obligation, call, `that ${write.change.kind}`);
  const cause = bounds.suggestCause(obligation, call, write);
  // Look for a put or remove that a faulty merge may have allowed to supersede the write.
  const superseders = writes.filter((one) => canSupersede(one.change) && bounds.mayHave(call, one));
  const recent =
    obligation.kind === 'own'
      ? superseders.findLast((one) => one.call.at >= obligation.call.at)
      : undefined;
  const matching =
    cause === '' ? superseders.findLast((one) => wouldSupersede(one, write)) : undefined;
  const rival = matching ?? recent;
  report(
    obligation.kind === 'own' ? 'keeps-writes' : OBLIGATION_RULES[obligation.kind],
    call.node,
    `${describeRead(call)} didn't return ${quote(text)}, although ${why}.` +
      `${cause}${rival ? describeRival(rival, write) : ''}`,
    prove(write.call, rival?.call, ...listCallsOf(obligation), call),
  );
}

type Supersession = { readonly obligation: Obligation; readonly superseder: Write | undefined };

/** Returns the reason why this answer must treat a write as superseded, if there is one. */
function findSupersession({ bounds, call }: Check, write: Write): Supersession | undefined {
  for (const superseder of write.definiteSuperseders) {
    const obligation = bounds.findObligation(superseder.arrived, call);
    if (obligation) return { obligation, superseder };
  }
  const obligation = bounds.findObligation(write.ended, call);
  if (!obligation) return undefined;
  const superseder = write.possibleSuperseders.find((one) => bounds.mayHave(obligation.call, one));
  return { obligation, superseder };
}

function checkShown(check: Check, text: string, all: readonly Write[]): Write[] {
  const { bounds, call } = check;
  const possible = all.filter((write) => bounds.mayHave(call, write));
  const live = possible.filter((write) => !findSupersession(check, write));
  const [only] = live;
  if (only && live.length === 1) {
    bounds.prove(only.arrived, call);
    return live;
  }
  if (only) return [];
  const last = possible.at(-1);
  const end = last && findSupersession(check, last);
  if (last && end) reportReappearance(check, text, last, end);
  else reportInvention(check, text, all.at(-1));
  return [];
}

function reportReappearance(
  check: Check,
  text: string,
  write: Write,
  { obligation, superseder }: Supersession,
): void {
  const { report, bounds, call } = check;
  const replacement = superseder && writtenValue(superseder);
  const what =
    replacement === undefined
      ? `the ${superseder ? 'remove' : 'write'} that superseded it`
      : `the put of ${quote(replacement)} that replaced it`;
  // If the remove or put could have arrived, a faulty merge is more likely than slow gossip.
  const hasArrived =
    obligation.kind === 'spread' && (!superseder || bounds.mayHave(call, superseder));
  report(
    obligation.kind === 'own' || hasArrived
      ? 'removed-stays-removed'
      : OBLIGATION_RULES[obligation.kind],
    call.node,
    `${describeRead(call)} returned ${quote(text)}, although ` +
      `${describeObligation(obligation, call, what)}.` +
      bounds.suggestCause(obligation, call, superseder ?? write),
    prove(write.call, superseder?.call, ...listCallsOf(obligation), call),
  );
}

function reportInvention({ report, call }: Check, text: string, write: Write | undefined): void {
  let why = 'no client has written that value to this key';
  if (write?.call.outcome === 'not-yet') why = 'the write of that value was refused with not-yet';
  else if (write) why = `no message from ${write.call.node} could have carried it there`;
  const said = `${describeRead(call)} returned ${quote(text)}, but ${why}.`;
  report('nothing-invented', call.node, said, prove(write?.call, call));
}
