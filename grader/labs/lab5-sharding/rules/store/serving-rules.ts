/** Checks that a group serves its own shards, and that a rejected request has no effect. */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import { formatOperation, parseClientReply, parseClientRequest } from '#kit/lab4';
import type { Operation } from '#lab4';
import { shardOf, type GroupId, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import { cite } from '../../../../kit/values.ts';
import { Rules, RulesWithFacts } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AnsweredStep, RunFacts, RunWatcher, SentStep } from '../facts/run-facts.ts';

const RULES = ['serves-its-shards', 'refused-is-final'] as const;
type Context = RuleContext<typeof RULES>;

export const servingRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): readonly RunWatcher[] {
    const serving = new ServingRule(context, facts);
    const refusal = new RefusalRule(context);
    return [
      {
        onStep: (step) => serving.recordStep(step),
        onStepAnswered: (answered) => serving.recordInstall(answered),
        onEvent: (event) => serving.observe(event),
      },
      { onEvent: (event) => refusal.observe(event) },
    ];
  },
};

/** A single-server group that has installed a shard and hasn't been asked to freeze it since. */
type Holder = {
  readonly server: NodeId;
  readonly group: GroupId;
  readonly installed: EventOf<'send'>;
};

class ServingRule extends RulesWithFacts<Context, RunFacts> {
  readonly #holders = new Map<Shard, Holder>();
  /** The highest configuration number seen for each shard, used to recognize stale steps. */
  readonly #newest = new Map<Shard, number>();
  /** The requests that reached their shard's holder, by delivery ID. */
  readonly #due = new Map<number, { readonly operation: Operation; readonly holder: Holder }>();

  recordStep({ method, args: { shard, num } }: SentStep): void {
    this.#newest.set(shard, Math.max(num, this.#newest.get(shard) ?? 0));
    if (method === 'FreezeShard') this.#holders.delete(shard);
  }

  recordInstall({ step: { method, args, to: server }, reply, event }: AnsweredStep): void {
    const { shard, num } = args;
    const role = this.facts.roles.get(server);
    if (method !== 'InstallShard' || reply.status !== 'ok' || role?.role !== 'server') return;
    // Skip stale installs, and replicated groups, in which some servers may lag behind.
    if (role.servers.length > 1 || num < (this.#newest.get(shard) ?? 0)) return;
    this.#holders.set(shard, { server, group: role.group, installed: event });
  }

  observe(event: TraceEvent): void {
    if (event.type === 'crash')
      for (const [shard, { server }] of this.#holders)
        if (server === event.node) this.#holders.delete(shard);
    if (event.type === 'deliver') this.#observeRequest(event);
    if (event.type === 'send') this.#checkReply(event);
  }

  #observeRequest({ node, message, delivery }: EventOf<'deliver'>): void {
    const operation = parseClientRequest(message)?.args.operation;
    if (!operation) return;
    const holder = this.#holders.get(shardOf(operation.key));
    if (holder?.server === node) this.#due.set(delivery, { operation, holder });
  }

  #checkReply(event: EventOf<'send'>): void {
    const { node, message } = event;
    const said = parseClientReply(message);
    const due = said && this.#due.get(said.delivery);
    if (!due || (said.reply.status as string) !== 'wrong-group') return;
    const { operation, holder } = due;
    const shard = shardOf(operation.key);
    const owner = this.facts.map.newest.shards[shard];
    // A group may stop serving a shard as soon as it learns that the shard has been reassigned.
    if (this.#holders.get(shard) !== holder || (owner ?? holder.group) !== holder.group) return;
    const text =
      `${node} replied wrong-group to ${formatOperation(operation)}, but it has installed ` +
      `shard ${shard} and has not been asked to freeze it since.`;
    this.report('serves-its-shards', node, text, [
      cite(holder.installed, `confirms the install of shard ${shard}`),
      cite(event, `replies wrong-group to ${formatOperation(operation)}`),
    ]);
  }
}

/** A request sent with `ask`. If it's a write that gets rejected, its value must never be read. */
type Refusal = { readonly server: NodeId; readonly operation: Operation };

class RefusalRule extends Rules<Context> {
  readonly #asks = new Map<number, Refusal>();
  /** The latest reply to each write, keyed by the written value. */
  readonly #replies = new Map<string, EventOf<'send'>>();
  /** The value that each request writes, by delivery ID. */
  readonly #delivered = new Map<number, string>();
  readonly #refusals = new Map<string, Refusal>();
  /** How many times each write was delivered. If one copy is rejected, another may be executed. */
  readonly #arrivals = new Map<string, number>();

  observe(event: TraceEvent): void {
    if (event.type === 'invoke' && event.method === 'ask') {
      const [server, operation] = event.args as unknown as [NodeId, Operation];
      this.#asks.set(event.call, { server, operation });
    }
    if (event.type === 'deliver') {
      const text = writtenText(parseClientRequest(event.message)?.args.operation);
      if (text === undefined) return;
      this.#arrivals.set(text, (this.#arrivals.get(text) ?? 0) + 1);
      this.#delivered.set(event.delivery, text);
    }
    if (event.type === 'send' && this.#asks.size > 0) {
      const text = this.#delivered.get(parseClientReply(event.message)?.delivery ?? -1);
      if (text !== undefined) this.#replies.set(text, event);
    }
    if (event.type === 'return') this.#observeReturn(event);
  }

  #observeReturn(event: EventOf<'return'>): void {
    const { node: client, call, value } = event;
    const { status, answer } = (value ?? {}) as { status?: string; answer?: string | null };
    const ask = this.#asks.get(call);
    const text = writtenText(ask?.operation);
    if (ask && text !== undefined && status === 'wrong-group' && this.#arrivals.get(text) === 1)
      this.#refusals.set(text, ask);
    if (typeof answer !== 'string') return;
    for (const [found, { server, operation }] of this.#refusals) {
      if (!answer.includes(found) || this.#arrivals.get(found) !== 1) continue;
      const said =
        `${server} replied wrong-group to ${formatOperation(operation)}, which promises that the ` +
        `request has no effect. But ${client} later read "${found}".`;
      const reply = this.#replies.get(found);
      this.report('refused-is-final', server, said, [
        ...(reply ? [cite(reply, `replies wrong-group to ${formatOperation(operation)}`)] : []),
        cite(event, `reads "${found}"`),
      ]);
    }
  }
}

const writtenText = (operation: Operation | undefined): string | undefined =>
  operation && operation.op !== 'get' ? operation.value || undefined : undefined;
