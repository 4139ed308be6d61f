/** Part D: checks that reads bypass the log, and that every server answers them. */
import type { EventOf, Millis, Plain, RpcMessage, TraceEvent } from '#harness';
import type { Index, Proposed, Term } from '#lab3';
import { formatOperation } from '../../story/labels.ts';
import { operationsIn, parseClientRequest } from '../../story/wire.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { ClusterQuiet } from '../facts/quiet.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';
import { calledProof, describeCall, returnedProof, type StoreCall } from '../facts/store-calls.ts';

const RULES = ['reads-write-nothing', 'leader-reads', 'every-server-reads'] as const;
type Context = RuleContext<typeof RULES>;

export const readRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const quiet = new ClusterQuiet(facts);
    const entries = new ReadEntries(context, facts, quiet);
    return {
      onEvent(event) {
        quiet.observe(event);
        entries.observe(event);
      },
      onCallEnded: (call) => checkServer(context, quiet, call),
    };
  },
};

// ---- reads-write-nothing ----

/** A request that a server has received from a client, and has not answered. */
type WaitingRequest = {
  readonly event: EventOf<'deliver'>;
  /** A description of the read, or undefined for a write or a registration. */
  readonly read: string | undefined;
};

/** A few entries are tolerated, because a program may occasionally propose for other reasons. */
const MAX_OTHER_ENTRIES = 2;

/**
 * Counts the entries that a leader proposes while only reads are pending. A leader is exempt until
 * it commits an entry in its own term, because until then it doesn't know the commit index.
 */
class ReadEntries extends RulesWithFacts<Context, RunFacts> {
  readonly #quiet: ClusterQuiet;
  /** Keyed by delivery ID. */
  readonly #waiting = new Map<number, WaitingRequest>();
  readonly #firstIndexes = new Map<Term, Index>();
  #reads = 0;
  #entries = 0;

  constructor(context: Context, facts: RunFacts, quiet: ClusterQuiet) {
    super(context, facts);
    this.#quiet = quiet;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'deliver') return this.#observeRequest(event);
    if (event.type === 'send') return this.#observeReply(event.message as RpcMessage);
    if (event.type === 'crash')
      for (const [delivery, request] of this.#waiting)
        if (request.event.node === event.node) this.#waiting.delete(delivery);
    if (event.type === 'probe' && event.name === 'proposed') this.#observeProposal(event);
  }

  #observeRequest(event: EventOf<'deliver'>): void {
    const { message, delivery } = event;
    const { kind, method } = message as RpcMessage;
    const isRequest = method === 'ClientRequest' || method === 'RegisterClient';
    if (kind !== 'rpc' || !isRequest) return;
    const operation = parseClientRequest(message)?.args.operation;
    const read = operation?.op === 'get' ? formatOperation(operation) : undefined;
    if (read !== undefined) this.#reads++;
    this.#waiting.set(delivery, { event, read });
  }

  #observeReply(message: RpcMessage): void {
    if (message.kind === 'rpc-reply') this.#waiting.delete(message.delivery);
  }

  #observeProposal(event: EventOf<'probe'>): void {
    const { node, data } = event;
    const { command, where } = data as { command: Plain; where: Proposed | null };
    if (!where) return;
    const first = this.#firstIndexes.get(where.term) ?? where.index;
    this.#firstIndexes.set(where.term, first);
    const operations = operationsIn(command);
    const read = this.#findOnlyCause();
    if (!read || this.facts.world.node(node).applied < first) return;
    if (operations.some(({ op }) => op !== 'get')) return;
    this.#entries += Math.max(1, operations.length);
    if (this.#entries <= MAX_OTHER_ENTRIES || this.#entries * 2 <= this.#reads) return;
    const text =
      `${node} proposed entry ${where.index} while only reads were pending. That makes ` +
      `${this.#entries} such entries for ${this.#reads} reads, on a calm network.`;
    this.report('reads-write-nothing', node, text, [
      cite(read.event, `receives ${read.read}`),
      cite(event, `proposes entry ${where.index}`),
    ]);
  }

  /** Returns a pending read, if every pending request is a read received since the last fault. */
  #findOnlyCause(): WaitingRequest | undefined {
    const { since = Infinity } = this.#quiet;
    const waiting = [...this.#waiting.values()];
    const isOnlyReads = waiting.every(({ read, event }) => read !== undefined && event.at > since);
    return isOnlyReads ? waiting[0] : undefined;
  }
}

// ---- leader-reads, every-server-reads ----

/** A new leader needs time to notice its election and commit an entry before it can serve reads. */
const SETTLING_TIME: Millis = 500;

function checkServer({ report }: Context, quiet: ClusterQuiet, call: StoreCall): void {
  const { askedServer, status, operation, endedAt, at } = call;
  const isRefused = status === 'not-leader' || status === 'unknown';
  if (askedServer === undefined || endedAt === undefined || !isRefused) return;
  const { leader, since = Infinity } = quiet;
  if (operation.op !== 'get' || !leader) return;
  if (Math.max(leader.since, since) + SETTLING_TIME > at) return;
  const text =
    `${askedServer} replied ${status} to ${describeCall(call)}, although ${leader.node} has led ` +
    `term ${leader.term} on a calm network since ${formatMs(leader.since)}.`;
  const rule = askedServer === leader.node ? 'leader-reads' : 'every-server-reads';
  report(rule, askedServer, text, [
    cite(leader.event, `leads term ${leader.term}`),
    calledProof(call),
    returnedProof(call, `receives ${status}`),
  ]);
}
