/** Checks that reads, which bypass the log, finish in time and are never stale (step E3). */
import type { EventOf, NodeId, Plain, TraceEvent } from '#harness';
import { isFromLeader, parseReply, parseRequest } from '../../story/wire.ts';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import { Rules } from '../../../../kit/rules.ts';
import { cite } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import { describeReply } from '../texts/descriptions.ts';
import { ELECTION_TIMEOUT_MAX } from '../wire/wire.ts';

const RULES = ['read-ends', 'read-is-answered', 'read-is-fresh'] as const;
type Context = RuleContext<typeof RULES>;

/** The time limit for a read, including a margin for disk and processing delays. */
const MAX_READ_MS = ELECTION_TIMEOUT_MAX + 200;

type AppliedEntry = { readonly index: number; readonly event: EventOf<'probe'> };
type OpenRead = {
  readonly node: NodeId;
  readonly event: EventOf<'invoke'>;
  /**
   * The highest entry that any server had applied when the read began. It is known to be committed.
   */
  readonly known: AppliedEntry | undefined;
  /**
   * Whether the read must succeed: the run was calm when it began, and the server had applied
   * an entry from the term it leads.
   */
  readonly mustAnswer: boolean;
  /** The call numbers of the requests that the server has sent since the read began. */
  readonly requests: Set<number>;
  readonly replies: string[];
};

class ReadRules extends Rules<Context> implements Monitor {
  #lastApplied: AppliedEntry | undefined;
  readonly #open = new Map<number, OpenRead>();
  readonly #lives = new Map<NodeId, number>();
  /** Leaders that have accepted and applied a command in the current term, since the last fault. */
  readonly #establishedLeaders = new Map<NodeId, number>();
  readonly #accepted = new Map<NodeId, number>();
  #term = 0;
  #newestLeader: NodeId | undefined;
  #ledTerm = 0;
  #calm = false;

  observe(event: TraceEvent): void {
    if (event.type === 'calm') this.#calm = true;
    if (event.type === 'fault' && event.phase === 'begin') this.#noLongerCalm();
    if (event.type === 'start') this.#lives.set(event.node, event.life);
    if (event.type === 'crash') this.#lives.delete(event.node);
    if (event.type === 'crash' && event.node === this.#newestLeader) this.#newestLeader = undefined;
    if (event.type === 'pause') this.#excuse(event.node);
    if (event.type === 'send') this.#sent(event);
    if (event.type === 'deliver' && !event.late && this.#open.size > 0) this.#delivered(event);
    if (event.type === 'probe') this.#probed(event);
    if (event.type === 'return' && event.method === 'propose') this.#proposed(event);
    if (event.type === 'invoke' && event.method === 'read') this.#onReadCall(event);
    if (event.type === 'return' && event.method === 'read') this.#onReadReturn(event);
  }

  #noLongerCalm(): void {
    this.#calm = false;
    this.#forgetLeaders();
  }

  /** Stops tracking a paused server's reads, since it can't finish them. */
  #excuse(node: NodeId): void {
    for (const [call, read] of this.#open) if (read.node === node) this.#open.delete(call);
  }

  #forgetLeaders(): void {
    this.#establishedLeaders.clear();
    this.#accepted.clear();
  }

  /** Tracks outgoing requests. One with a newer term may depose the current leader. */
  #sent({ node, message }: EventOf<'send'>): void {
    const request = parseRequest(message);
    for (const read of this.#open.values())
      if (read.node === node && request) read.requests.add(request.call);
    const term = request?.args.term ?? 0;
    if (term > this.#ledTerm && isFromLeader(message))
      [this.#newestLeader, this.#ledTerm] = [node, term];
    if (term <= this.#term) return;
    this.#term = term;
    this.#forgetLeaders();
  }

  /**
   * Records a reply for the violation report, noting if its request was sent before the read began.
   * Such a reply can't confirm the read.
   */
  #delivered({ node, from, message }: EventOf<'deliver'>): void {
    const reply = parseReply(message);
    if (!reply) return;
    for (const { node: reader, requests, replies } of this.#open.values()) {
      if (reader !== node) continue;
      const asked = requests.has(reply.call) ? '' : ' (for a request sent before the read)';
      replies.push(`${from} ${describeReply(reply)}, in term ${reply.reply.term}${asked}`);
    }
  }

  #proposed({ node, value }: EventOf<'return'>): void {
    const { index } = (value ?? {}) as { readonly index?: number };
    if (index !== undefined && this.#calm) this.#accepted.set(node, index);
  }

  #probed(event: EventOf<'probe'>): void {
    const { node, name, data } = event;
    if (name !== 'apply' && name !== 'restore') return;
    const { index, lastIncludedIndex } = data as { index?: number; lastIncludedIndex?: number };
    const reached = index ?? lastIncludedIndex ?? 0;
    if (reached > (this.#lastApplied?.index ?? 0)) this.#lastApplied = { index: reached, event };
    if (reached >= (this.#accepted.get(node) ?? Infinity))
      this.#establishedLeaders.set(node, reached);
  }

  #onReadCall(event: EventOf<'invoke'>): void {
    const { node, life, call } = event;
    const mustAnswer = this.#calm && this.#establishedLeaders.has(node);
    this.#open.set(call, {
      node,
      event,
      known: this.#lastApplied,
      mustAnswer,
      requests: new Set(),
      replies: [],
    });
    this.context.after(MAX_READ_MS, () => {
      if (!this.#open.delete(call) || this.#lives.get(node) !== life) return;
      this.report('read-ends', node, `${node} didn't answer a read within ${MAX_READ_MS} ms.`, [
        cite(event, 'a read begins'),
      ]);
    });
  }

  #onReadReturn(event: EventOf<'return'>): void {
    const { call, value } = event;
    const read = this.#open.get(call);
    this.#open.delete(call);
    if (!read) return;
    const { node, known } = read;
    const begun = cite(read.event, 'a read begins');
    const applied = readAppliedIndex(value);
    if (
      applied === undefined &&
      read.mustAnswer &&
      this.#calm &&
      this.#establishedLeaders.has(node)
    )
      this.report(
        'read-is-answered',
        node,
        `${node} is the leader, has committed an entry from its term, and the run is calm, ` +
          'but its read returns undefined.',
        [begun, cite(event, 'the read returns undefined')],
      );
    if (applied === undefined || !known) return;
    if (applied >= known.index) return this.#checkIndex(read, known, event);
    const proof = [
      cite(known.event, `applies entries up to ${known.index}`),
      begun,
      cite(event, `answers the read with the state after entry ${applied}`),
    ];
    const text =
      `${node} answered a read with the state after entry ${applied}, but ${known.event.node} ` +
      `had applied entry ${known.index} before the read began. Replies received during the read: ` +
      `${read.replies.slice(0, 3).join('; ') || 'none'}.` +
      (this.#newestLeader === node
        ? ` ${node} is the newest leader. When does a new leader first know how much of the log ` +
          'is committed?'
        : '');
    this.report('read-is-fresh', node, text, proof);
  }

  /** Checks the read index itself, because the state can be fresh even if the index is too low. */
  #checkIndex(read: OpenRead, known: AppliedEntry, event: EventOf<'return'>): void {
    const { index = Infinity } = event.value as { readonly index?: number };
    if (index >= known.index) return;
    const text =
      `On ${read.node}, readIndex returned ${index}, but ${known.event.node} had applied entry ` +
      `${known.index} before the read began. The index must cover every committed entry.`;
    this.report('read-is-fresh', read.node, text, [
      cite(known.event, `applies entries up to ${known.index}`),
      cite(read.event, 'a read begins'),
      cite(event, `answers the read with index ${index}`),
    ]);
  }
}

function readAppliedIndex(value: Plain): number | undefined {
  const applied = (value as { readonly applied?: Plain } | null)?.applied;
  return typeof applied === 'number' ? applied : undefined;
}

export const readMonitor: MonitorFactory = {
  rules: RULES,
  create: (context) => new ReadRules(context),
};
