/** Checks that servers' replies are consistent with the log, and that the replicas agree. */
import {
  canonical,
  type EventOf,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import type { Operation } from '../../../../../labs/lab4-kv/types.ts';
import { formatCommand, formatKey, formatOperation, formatValue } from '../../story/labels.ts';
import { parseClientRequest } from '../../story/wire.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import {
  formatEntry,
  LOG_SPAN,
  type AppliedEntry,
  type Copy,
  type ReplyEvent,
  type RunFacts,
  type RunWatcher,
} from '../facts/run-facts.ts';
import {
  describeCall,
  identifyOperation,
  isChange,
  type SentRequest,
} from '../facts/store-calls.ts';

const RULES = ['answers-after-commit', 'refusal-is-final', 'replicas-agree'] as const;
type Context = RuleContext<typeof RULES>;

export const commitRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new CommitRules(context, facts);
    return {
      onEvent(event) {
        rules.observeForwarding(event);
        if (event.type === 'probe' && event.name === 'apply') rules.recordApplied(event);
        if (event.type === 'probe' && event.name === 'restore') rules.recordRestore(event);
      },
      onRequestDelivered: (request) => rules.countDelivery(request),
      onFirstApplied: (entry) => rules.recordEntry(entry),
      onReply: (event) => rules.checkReply(event),
      onPeek: (copy) => rules.checkCopy(copy),
    };
  },
};

type RestoredCopy = Copy & { readonly restore: EventOf<'probe'> | undefined };

/** Tracks all requests for one operation, including retries and duplicates. */
type RequestRecord = {
  /** The number of deliveries to servers, minus the `not-leader` replies. */
  pending: number;
  readonly refusals: ReplyEvent[];
  /** The messages in which servers forwarded the request. */
  readonly forwards: EventOf<'send'>[];
  entry: AppliedEntry | undefined;
};

class CommitRules extends RulesWithFacts<Context, RunFacts> {
  readonly #records = new Map<string, RequestRecord>();
  /** The last entry that each server applied. */
  readonly #lastApplied = new Map<NodeId, TraceEvent & { readonly type: 'probe' }>();
  /** The last snapshot that each server restored. */
  readonly #restores = new Map<NodeId, EventOf<'probe'>>();
  /** The first value seen for each pair of key and applied index. */
  readonly #copies = new Map<string, RestoredCopy>();

  #recordOf(operation: Operation): RequestRecord {
    const id = identifyOperation(operation);
    let record = this.#records.get(id);
    if (!record) {
      record = { pending: 0, refusals: [], forwards: [], entry: undefined };
      this.#records.set(id, record);
    }
    return record;
  }

  countDelivery({ operation }: SentRequest): void {
    this.#recordOf(operation).pending++;
  }

  /**
   * Records the requests that followers forward, and counts their duplicates. The leader may
   * execute one copy and reject the other, and the follower isn't at fault for relaying that
   * rejection.
   */
  observeForwarding(event: TraceEvent): void {
    if (event.type === 'send' && this.facts.servers.includes(event.node)) {
      const request = parseClientRequest(event.message);
      if (request) this.#recordOf(request.args.operation).forwards.push(event);
    }
    if (event.type !== 'deliver' || event.copy === 0) return;
    if (!this.facts.servers.includes(event.from)) return;
    const request = parseClientRequest(event.message);
    if (request) this.#recordOf(request.args.operation).pending++;
  }

  recordApplied(event: TraceEvent & { readonly type: 'probe' }): void {
    this.#lastApplied.set(event.node, event);
  }

  recordRestore(event: EventOf<'probe'>): void {
    this.#restores.set(event.node, event);
  }

  /**
   * Cites the entry that the server applied just before it replied. The server may have mistaken
   * this entry for the one that it proposed.
   */
  #proveApplied(server: NodeId, at: Millis): Evidence[] {
    const applied = this.#lastApplied.get(server);
    if (applied?.at !== at) return [];
    const { index, command } = applied.data as { index: number; command: Plain };
    return [cite(applied, `applies ${formatEntry(index)}: ${formatCommand(command)}`)];
  }

  recordEntry(entry: AppliedEntry): void {
    for (const operation of entry.operations) {
      const record = this.#recordOf(operation);
      record.entry ??= entry;
      this.#checkRefusal(operation, record);
    }
  }

  checkReply(event: ReplyEvent): void {
    const { request, reply, at } = event;
    const { operation, server } = request;
    const record = this.#recordOf(operation);
    if (reply.status === 'not-leader') {
      record.pending--;
      record.refusals.push(event);
      return this.#checkRefusal(operation, record);
    }
    if (reply.status !== 'ok' || record.entry || !isChange(operation, reply.answer)) return;
    if (this.facts.isOutdated(request)) return;
    const name = formatOperation(operation);
    const proposal = this.facts
      .findProposals(operation)
      .findLast((one) => one.event.node === server);
    const text =
      `${server} replied ok to ${describeCall(request)} before the grader saw any server apply ` +
      'it.' +
      (proposal ? '' : ' The grader recognizes a request in the log by its `operation` field.');
    this.report('answers-after-commit', server, text, [
      ...(proposal ? [cite(proposal.event, `proposes ${name} as entry ${proposal.index}`)] : []),
      ...this.#proveApplied(server, at),
      cite(event.event, `replies ok to ${name}`),
    ]);
  }

  /** Looks for evidence that a server both rejected the request and proposed or forwarded it. */
  #findCause(
    operation: Operation,
    { index }: AppliedEntry,
    record: RequestRecord,
  ): Evidence | undefined {
    const name = formatOperation(operation);
    const hasRefused = ({ node }: { readonly node: NodeId }): boolean =>
      record.refusals.some(({ request }) => request.server === node);
    const proposal = this.facts
      .findProposals(operation)
      .findLast((one) => hasRefused(one.event) && one.index === index % LOG_SPAN);
    if (proposal) return cite(proposal.event, `proposes ${name} as ${formatEntry(index)}`);
    const forward = record.forwards.find(hasRefused);
    return forward && cite(forward, `forwards ${name} to ${forward.to}`);
  }

  /** Checks that a rejected write wasn't executed. Executing a rejected read is harmless. */
  #checkRefusal(operation: Operation, record: RequestRecord): void {
    const { pending, refusals, entry } = record;
    if (refusals.length === 0 || !entry || pending > 0 || operation.op === 'get') return;
    // Blame the server that proposed or forwarded the request. The others were right to reject it.
    const cause = this.#findCause(operation, entry, record);
    const own = refusals.filter(({ request }) => !cause || request.server === cause.node);
    const refusal = own.find(({ at }) => cause && at >= cause.at) ?? own.at(-1);
    if (!refusal) return;
    const { server } = refusal.request;
    const [name, place] = [formatOperation(operation), formatEntry(entry.index)];
    const text =
      `${server} replied not-leader to ${describeCall(refusal.request)}, which promises that it ` +
      `will never be executed. But the request was applied as ${place}.`;
    const events = [
      ...(cause ? [cause] : []),
      cite(refusal.event, `replies not-leader to ${name}`),
      cite(entry.event, `applies ${place}: ${name}`),
    ];
    this.report(
      'refusal-is-final',
      server,
      text,
      events.toSorted((a, b) => a.at - b.at),
    );
  }

  checkCopy(peeked: Copy): void {
    const { server, applied, key, value } = peeked;
    const place = canonical([key, applied]);
    const other = this.#copies.get(place);
    if (other?.value === value) return;
    const last = this.#restores.get(server);
    const copy = { ...peeked, restore: last?.life === peeked.event.life ? last : undefined };
    if (!other) return void this.#copies.set(place, copy);
    const events = [other, copy].map((one) => cite(one.event, `holds ${formatValue(one.value)}`));
    const isSameLife = other.server === server && other.event.life === copy.event.life;
    if (isSameLife && other.restore === copy.restore)
      return this.report('replicas-agree', server, describeLateChange(other, copy), events);
    const restored = [copy, other].find(({ restore }) => restore)?.restore;
    const text = describeDifference(other, copy);
    if (!restored) return this.report('replicas-agree', server, text, events);
    const { lastIncludedIndex } = restored.data as { readonly lastIncludedIndex: number };
    const restores = cite(
      restored,
      `is told to restore entries 1 to ${lastIncludedIndex % LOG_SPAN}`,
    );
    this.report(
      'replicas-agree',
      server,
      `${text} ${restored.node} was told to restore a snapshot earlier.`,
      [...events, restores].toSorted((a, b) => a.at - b.at),
    );
  }
}

function describeDifference(first: Copy, { server, applied, key, value }: Copy): string {
  const [before, now] = [formatValue(first.value), formatValue(value)];
  const subject = `After ${formatEntry(applied)}, key ${formatKey(key)}`;
  return first.server === server
    ? `${subject} held ${before} on ${server} the first time, but now it holds ${now}.`
    : `${subject} holds ${before} on ${first.server}, but ${now} on ${server}.`;
}

/** Describes a server whose data changed although Raft had passed it nothing new. */
function describeLateChange(first: Copy, { server, applied, key, value }: Copy): string {
  return (
    `Raft had applied ${formatEntry(applied)} on ${server}, but key ${formatKey(key)} held ` +
    `${formatValue(first.value)}, and changed to ${formatValue(value)} only later. A server must ` +
    'change its data as soon as Raft calls apply or restore, and at no other time.'
  );
}
