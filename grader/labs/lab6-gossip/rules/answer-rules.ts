/** Tracks the calls in a run, and checks each answer against the rules. */
import { pack, type EventOf, type NodeId, type Plain, type TraceEvent } from '#harness';
import {
  MAX_TOKEN,
  SPREAD_TIME,
  type Found,
  type Key,
  type Token,
} from '../../../../labs/lab6-gossip/types.ts';
import { isChecked, type Monitor } from '../../../kit/monitor.ts';
import { Rules } from '../../../kit/rules.ts';
import { cite, formatInteger, isDeepEqual, toText } from '../../../kit/values.ts';
import { describeReadForm, isReadAnswer, isWriteAnswer } from './answer-forms.ts';
import { Bounds } from './bounds.ts';
import { argumentsOf, canSupersede, PRE_READ, PROMISE, toQuery } from './calls.ts';
import type { Call, Session, Write } from './calls.ts';
import { checkSum } from './check-sum.ts';
import { checkValues, wouldSupersede, writtenValue } from './check-values.ts';
import { Connections } from './connections.ts';
import type { GossipContext, RuleId } from './rule-texts.ts';
import { continueSession, type Observation } from './sessions.ts';
import {
  describeConnection,
  describeFound,
  describeKey,
  describeRequest,
  prove,
} from './describe.ts';

export const ANSWER_RULES: readonly RuleId[] = [
  'always-answers',
  'nothing-invented',
  'keeps-writes',
  'counts-once',
  'removed-stays-removed',
  'spreads',
  'session-goes-forward',
  'causes-first',
  'within-budget',
];

/**
 * The earlier writes that a put or remove supersedes. Once it is confirmed, the writes in
 * `definite` are certainly superseded, and its session knows that those in `knownToSession` are.
 */
type Superseded = {
  readonly definite: readonly Write[];
  readonly knownToSession: readonly Write[];
};
type OpenCall = { readonly call: Call; readonly write: Write | undefined; superseded?: Superseded };

const sortFound = (found: Found | undefined): Found | undefined =>
  typeof found === 'object' ? [...new Set(found)].toSorted() : found;

export class AnswerRules extends Rules<GossipContext> implements Monitor {
  readonly #connections = new Connections(
    isChecked(this.context, 'spreads') ? this.context.faultsInForce : undefined,
  );
  readonly #bounds = new Bounds(this.#connections);
  /**
   * Which session guarantees this scenario checks. Disabled guarantees must be ignored when
   * computing the writes that a replica must have, or other rules would enforce them by accident.
   */
  readonly #guarantees = {
    seen: isChecked(this.context, 'session-goes-forward'),
    causes: isChecked(this.context, 'causes-first'),
  };
  readonly #writes = new Map<Key, Write[]>();
  readonly #sessions = new Map<string | null, Session>();
  /** The pending calls, by call ID. */
  readonly #open = new Map<number, OpenCall>();
  /** For each key, the latest read made after all of the key's writes had time to spread. */
  readonly #finalReads = new Map<Key, Call>();

  observe(event: TraceEvent): void {
    this.#connections.observe(event);
    this.#bounds.observe(event);
    if (event.type === 'invoke') this.#begin(event);
    else if (event.type === 'return') this.#end(event);
    else if (event.type === 'crash') this.#interruptCalls(event.node);
    else if (event.type === 'probe' && event.name === PRE_READ) this.#checkPreRead(event);
    else if (event.type === 'probe' && event.name === PROMISE) this.#reportPromise(event);
  }

  #writesOn({ request }: Call): readonly Write[] {
    return this.#writes.get(request.key) ?? [];
  }

  #begin(event: EventOf<'invoke'>): void {
    const [{ node, at }, [request, sessionName]] = [event, argumentsOf(event)];
    const session = this.#sessions.get(sessionName);
    const call: Call = { node, request, sessionName, session, begunAt: at, at, event };
    this.#bounds.hear(node, session?.heard);
    if (!('kind' in request)) return void this.#open.set(event.call, { call, write: undefined });
    const write: Write = {
      call,
      change: request,
      number: this.#bounds.countWrite(node),
      arrived: new Map(),
      ended: new Map(),
      possibleSuperseders: [],
      definiteSuperseders: [],
    };
    this.#writes.set(request.key, [...this.#writesOn(call), write]);
    this.#finalReads.delete(request.key);
    this.#open.set(event.call, { call, write });
  }

  #checkPreRead(event: EventOf<'probe'>): void {
    const { node, at, data } = event;
    const open = [...this.#open.values()].find(
      ({ call, write, superseded }) =>
        call.node === node && write && canSupersede(write.change) && !superseded,
    );
    if (!open?.write) return;
    const { call, write } = open;
    const query = toQuery(call.request);
    // The grader reads the key just before a put or remove. Treat that read as a separate call, so
    // that its result still counts if a crash interrupts the write.
    const look: Call = { ...call, request: query, at, event };
    if (!isReadAnswer(data, query)) return this.#reportMalformed(look, data);
    if (data !== 'not-yet') call.found = data.found;
    open.superseded = this.#findSuperseded(
      write,
      data === 'not-yet' ? [] : this.#check(look, data.found, write),
    );
  }

  /**
   * Closes the pending calls of a crashed replica. An interrupted put or remove may have been
   * saved, so it may still supersede earlier writes.
   */
  #interruptCalls(node: NodeId): void {
    for (const [number, { call, write, superseded }] of this.#open) {
      if (call.node !== node) continue;
      if (write && !superseded && canSupersede(write.change)) this.#findSuperseded(write, []);
      this.#open.delete(number);
    }
  }

  /** Determines which earlier writes a put or remove may supersede, and which it must. */
  #findSuperseded(superseder: Write, shown: readonly Write[]): Superseded {
    const { call } = superseder;
    const targets = this.#writesOn(call).filter((write) => wouldSupersede(superseder, write));
    for (const write of targets) {
      const isListed =
        typeof call.found !== 'object' || call.found.includes(writtenValue(write) ?? '');
      if (isListed && this.#bounds.mayHave(call, write)) write.possibleSuperseders.push(superseder);
      if (shown.includes(write)) write.definiteSuperseders.push(superseder);
    }
    return {
      definite: targets.filter((write) => this.#bounds.findObligation(write.arrived, call)),
      knownToSession: targets.filter(
        (write) => shown.includes(write) || call.session?.obligations.has(write.arrived),
      ),
    };
  }

  #end(event: EventOf<'return'>): void {
    const { call: number, at, value } = event;
    const open = this.#open.get(number);
    this.#open.delete(number);
    if (!open) return;
    const { call, write, superseded } = open;
    call.at = at;
    call.event = event;
    if (value === 'not-yet') return this.#checkRefusal(call);
    if (write && isWriteAnswer(value) && value !== 'not-yet')
      return this.#keepToken(call, value.token, () => this.#confirm(write, superseded));
    if (!write && isReadAnswer(value, toQuery(call.request)) && value !== 'not-yet')
      return this.#keepToken(call, value.token, () => this.#read(call, value.found));
    this.#reportMalformed(call, value);
  }

  #confirm(write: Write, superseded: Superseded | undefined): Observation {
    this.#bounds.prove(write.arrived, write.call);
    for (const { ended } of superseded?.definite ?? []) this.#bounds.prove(ended, write.call);
    return { writes: [write], ended: superseded?.knownToSession ?? [] };
  }

  #read(call: Call, found: Found): Observation {
    this.#check(call, found);
    this.#checkAgreement(call);
    const writes = call.sessionName === null ? [] : this.#writesOn(call);
    this.#inferRemoves(call, writes);
    return {
      writes: writes.filter(({ arrived }) => arrived.has(call.node)),
      ended: writes.filter(({ ended }) => ended.has(call.node)),
    };
  }

  /** If an add is superseded on a replica, and its item has only one remove, the replica has it. */
  #inferRemoves(call: Call, writes: readonly Write[]): void {
    for (const write of writes.filter(({ ended }) => ended.has(call.node))) {
      const [only, another] = writes.filter((one) => wouldSupersede(one, write));
      if (only?.change.kind === 'remove' && !another) this.#bounds.prove(only.arrived, call);
    }
  }

  /** Checks a read's result, and returns the adds or puts that the read must have seen. */
  #check(call: Call, found: Found, later?: Write): readonly Write[] {
    call.found = found;
    const writes = this.#writesOn(call).filter((write) => write !== later);
    const check = { report: this.report, bounds: this.#bounds, call, writes };
    if (typeof found !== 'number')
      return checkValues(check, found, this.context.options['forgivesForm'] === true);
    checkSum(check, found);
    return [];
  }

  /**
   * Checks that replicas agree on a key once its writes have had time to spread. Checking each read
   * against the bounds isn't enough, because they may allow several results.
   */
  #checkAgreement(call: Call): void {
    const { node, begunAt, request, found = [] } = call;
    if (!this.#connections.areAllConnected(node, begunAt)) return;
    if (this.#writesOn(call).some((write) => write.call.at > begunAt - SPREAD_TIME)) return;
    const other = this.#finalReads.get(request.key);
    this.#finalReads.set(request.key, call);
    if (!other || isDeepEqual(sortFound(other.found), sortFound(found))) return;
    const text =
      `${node} returned ${describeFound(found)} for ${describeKey(request)}, but ${other.node} ` +
      `returned ${describeFound(other.found ?? [])}. The key hasn't been written for 30 s, and ` +
      `${describeConnection(node, other.node)}.`;
    this.report('spreads', node, text, prove(this.#writesOn(call).at(-1)?.call, other, call));
  }

  #keepToken(call: Call, token: Token, judge: () => Observation): void {
    const { node, sessionName } = call;
    call.outcome = 'done';
    const observation = judge();
    if (sessionName === null) return;
    const heard = this.#bounds.heardBy(node);
    this.#sessions.set(sessionName, continueSession(call, observation, heard, this.#guarantees));
    const { bytes } = pack(token, 'token');
    if (bytes <= MAX_TOKEN) return;
    const text =
      `${node} returned a token of ${formatInteger(bytes)} bytes; the limit is ` +
      `${formatInteger(MAX_TOKEN)} bytes. The token is ${toText(token)}`;
    this.report('within-budget', node, text, prove(call));
  }

  #checkRefusal(call: Call): void {
    const { node, session, sessionName, begunAt } = call;
    call.outcome = 'not-yet';
    const refuse = (whom: string): void =>
      this.report(
        'always-answers',
        node,
        `${node} returned not-yet to ${whom}.`,
        prove(session?.lastCall, call),
      );
    if (!session) return refuse('a call whose token is null');
    if (session.home === node)
      return refuse(`${sessionName}, although no other replica has answered that session`);
    const isOld = session.lastCall.at <= begunAt - SPREAD_TIME;
    if (isOld && this.#connections.areAllConnected(node, begunAt))
      refuse(`${sessionName}, although all replicas were connected for 30 s after its last call`);
  }

  #reportMalformed({ node, event, request }: Call, value: Plain): void {
    const [method, form] =
      'kind' in request ? ['write', '{ token }'] : ['read', describeReadForm(request)];
    const returned = value === null ? 'nothing' : JSON.stringify(value).slice(0, 200);
    const text = `${method} on ${node} must return ${form}, but it returned ${returned}.`;
    this.report('always-answers', node, text, [
      cite(event, `${describeRequest(request)} → ${returned}`),
    ]);
  }

  #reportPromise(event: EventOf<'probe'>): void {
    const { node, data } = event;
    const text = `${toText(data)} on ${node} must return its answer directly; it can't be async.`;
    this.report('always-answers', node, text, [cite(event, `${toText(data)} returns a promise`)]);
  }
}
