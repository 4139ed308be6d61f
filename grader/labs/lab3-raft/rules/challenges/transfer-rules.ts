/** Checks leadership transfer (step E2). */
import type { EventOf, Millis, NodeId, Plain, TraceEvent } from '#harness';
import { isFromLeader, messageTerm } from '../../story/wire.ts';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { Rules } from '../../../../kit/rules.ts';
import { cite, formatMs, isFields } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import { ELECTION_TIMEOUT_MAX, ELECTION_TIMEOUT_MIN, HEARTBEAT_INTERVAL } from '../wire/wire.ts';

const RULES = ['hands-over', 'pauses-during-transfer', 'leads-on-after-failed-transfer'] as const;
type Context = RuleContext<typeof RULES>;

/** In a calm period, a transfer must finish within the shortest recommended election timeout. */
const MAX_TRANSFER_MS = ELECTION_TIMEOUT_MIN;
/** The time after which a transfer has failed, including a margin for disk delays. */
const TRANSFER_TIMEOUT = ELECTION_TIMEOUT_MAX + 50;

/** The hint to show for each stage at which a transfer can get stuck. */
const STAGES = {
  asked: "TimeoutNow hasn't been sent. When does your leader check the successor's matchIndex?",
  TimeoutNow:
    "TimeoutNow was sent, but the successor hasn't started an election. When does your leader " +
    'send TimeoutNow, and what does the handler do?',
  PreVote:
    'After TimeoutNow, the successor has asked for pre-votes. How does a server reply to a ' +
    'PreVote right after a heartbeat?',
  RequestVote:
    "After TimeoutNow, the successor asked for votes but didn't take over. Did it have the " +
    "leader's last entry by then? If your servers ignore candidates while they have a leader, " +
    'do they make an exception for `isTransfer`?',
} as const;

type Transfer = {
  readonly event: EventOf<'invoke'>;
  readonly from: NodeId;
  readonly life: number;
  readonly to: NodeId;
  readonly at: Millis;
  /** The outgoing leader's term. */
  readonly term: number;
  /** The send time of each TimeoutNow, by call number. A prompt reply removes the entry. */
  readonly unanswered: Map<Plain | undefined, Millis>;
  /** How far the transfer got: the leader's TimeoutNow, then the successor's latest request. */
  stage?: keyof typeof STAGES;
};

function recordRequest(transfer: Transfer, { node, message, at }: EventOf<'send'>): void {
  const { kind, method, call } = isFields(message) ? message : {};
  if (kind !== 'rpc') return;
  if (node === transfer.from && method === 'TimeoutNow') {
    transfer.stage ??= method;
    transfer.unanswered.set(call, at);
  }
  if (node === transfer.to && transfer.stage && (method === 'PreVote' || method === 'RequestVote'))
    transfer.stage = method;
}

/**
 * Marks a TimeoutNow call as answered. Slow replies are ignored, because the leader may already
 * have given up on the transfer.
 */
function recordReply({ from, unanswered }: Transfer, event: EventOf<'deliver'>): void {
  const { kind, call } = isFields(event.message) ? event.message : {};
  const isPrompt = event.at - (unanswered.get(call) ?? -Infinity) < HEARTBEAT_INTERVAL;
  if (event.node === from && kind === 'rpc-reply' && isPrompt) unanswered.delete(call);
}

class TransferRules extends Rules<Context> implements Monitor {
  /** The newest leader and its term, inferred from the messages sent. */
  #leader: { node: NodeId; life: number; term: number } | undefined;
  /** The last term that each server has led. */
  readonly #ledTerms = new Map<NodeId, number>();
  #transfer: Transfer | undefined;
  /** Each server's latest `transferLeadership` call: its time, and the term the server led. */
  readonly #lastRequests = new Map<NodeId, { at: Millis; readonly term: number | undefined }>();
  #calm = false;
  /** The highest term in any message so far, not counting pre-votes. */
  #newestTerm = 0;

  observe(event: TraceEvent): void {
    if (event.type === 'calm') this.#calm = true;
    if (event.type === 'fault' && event.phase === 'begin') this.#calm = false;
    if (event.type === 'resume') this.#resumed(event);
    if (event.type === 'deliver' && this.#transfer) recordReply(this.#transfer, event);
    if (event.type === 'send' && !event.forged) this.#sent(event);
    if (event.type === 'crash' && event.node === this.#transfer?.from) this.#transfer = undefined;
    if (event.type === 'return' && event.method === 'propose') this.#proposed(event);
    if (event.type === 'invoke' && event.method === 'transferLeadership')
      this.#onTransferCall(event);
  }

  /**
   * A paused server can't time out its transfer, so restart the period in which another
   * `transferLeadership` call counts as overlapping. The transfer's own deadlines don't move.
   */
  #resumed({ node, at }: EventOf<'resume'>): void {
    const request = this.#lastRequests.get(node);
    if (request) request.at = at;
  }

  #sent(event: EventOf<'send'>): void {
    const { node, life, message } = event;
    if (this.#transfer) recordRequest(this.#transfer, event);
    this.#newestTerm = Math.max(this.#newestTerm, messageTerm(message) ?? 0);
    const term = isFromLeader(message) ? (messageTerm(message) ?? 0) : 0;
    if (term <= (this.#leader?.term ?? 0)) return;
    this.#leader = { node, life, term };
    this.#ledTerms.set(node, term);
    if (term > (this.#transfer?.term ?? Infinity)) this.#transfer = undefined;
  }

  #onTransferCall(event: EventOf<'invoke'>): void {
    const { node, life, args, at } = event;
    const [to] = args;
    const leader = this.#leader;
    const term = leader?.node === node && leader.life === life ? leader.term : undefined;
    const earlier = this.#lastRequests.get(node);
    this.#lastRequests.set(node, { at, term });
    if (!leader || term === undefined || typeof to !== 'string') return;
    // The contract doesn't specify what a second call does to a transfer in progress.
    if (earlier && (earlier.term ?? term) === term && at - earlier.at <= 2 * TRANSFER_TIMEOUT) {
      this.#transfer = undefined;
      return;
    }
    const transfer: Transfer = { event, from: node, life, to, at, term, unanswered: new Map() };
    this.#transfer = transfer;
    if (this.#calm && this.#newestTerm === term)
      this.context.after(MAX_TRANSFER_MS, () => this.#checkFinished(transfer));
  }

  #checkFinished({ from, to, event, term, stage = 'asked' }: Transfer): void {
    if (!this.#calm || (this.#ledTerms.get(to) ?? 0) > term) return;
    const { node, term: now } = this.#leader ?? { node: from, term };
    const text =
      `${from}, the leader of term ${term}, was asked to transfer leadership to ${to}, but ` +
      `${MAX_TRANSFER_MS} ms later the leader is ${node}, in term ${now}. ${STAGES[stage]}`;
    this.report('hands-over', from, text, [cite(event, `transferLeadership(${to}) is called`)]);
  }

  #proposed(event: EventOf<'return'>): void {
    const { node, life, value, at } = event;
    const transfer = this.#transfer;
    if (!transfer || transfer.from !== node || transfer.life !== life) return;
    const proof = [
      cite(transfer.event, `transferLeadership(${transfer.to}) is called`),
      cite(event, value === null ? 'refuses a proposal' : 'accepts a proposal'),
    ];
    const since = `${formatMs(at - transfer.at)} after starting a transfer to ${transfer.to}`;
    const isSameTerm = isFields(value) && value['term'] === transfer.term;
    // A leader whose TimeoutNow gets no prompt reply may conclude that the transfer has failed.
    const hasFailed = at - Math.min(...transfer.unanswered.values()) >= HEARTBEAT_INTERVAL;
    if (isSameTerm && !hasFailed && at - transfer.at < MAX_TRANSFER_MS)
      this.report(
        'pauses-during-transfer',
        node,
        `${node} accepts a proposal only ${since}.`,
        proof,
      );
    if (value === null && at - transfer.at > TRANSFER_TIMEOUT && this.#leader?.node === node)
      this.report(
        'leads-on-after-failed-transfer',
        node,
        `${node} still leads term ${transfer.term}, but refuses a proposal ${since}. A ` +
          `transfer times out after ${ELECTION_TIMEOUT_MAX} ms.`,
        proof,
      );
  }
}

export const transferMonitor: MonitorFactory = {
  rules: RULES,
  create: (context) => new TransferRules(context),
};
