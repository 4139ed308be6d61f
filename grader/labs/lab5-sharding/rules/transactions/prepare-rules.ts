/** Checks a group's replies to a PrepareTransaction that is repeated or late. */
import type { EventOf, Plain } from '#harness';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { cite, isFields, toText } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';

const RULES = ['tx/accepts-repeated-prepare', 'tx/rejects-late-prepare'] as const;
type Context = RuleContext<typeof RULES>;

export const prepareRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new PrepareRules(context, facts);
    return {
      onEvent(event) {
        if (event.type === 'deliver') rules.recordRequest(event);
        if (event.type === 'send') rules.checkReply(event);
      },
    };
  },
};

/** A PrepareTransaction or DecideTransaction that has reached a server. */
type Request = {
  readonly event: EventOf<'deliver'>;
  readonly id: string;
  readonly shard: string;
  /** Identifies the transaction, the shard, and the server since its last restart. */
  readonly key: string;
  /** The reply in which that server had already confirmed the transaction's decision. */
  readonly confirmation: EventOf<'send'> | undefined;
};

class PrepareRules extends RulesWithFacts<Context, RunFacts> {
  /** By delivery ID. */
  readonly #requests = new Map<Plain | undefined, Request>();
  readonly #confirmations = new Map<string, EventOf<'send'>>();

  recordRequest(event: EventOf<'deliver'>): void {
    const { node, life, message, delivery } = event;
    if (!isFields(message) || !isFields(message['args'])) return;
    const { method, args } = message;
    if (method !== 'PrepareTransaction' && method !== 'DecideTransaction') return;

    const id = toText(args['id']);
    const shard = toText(args['shard']);
    const key = `${id} ${shard} ${node} ${life}`;
    const confirmation = this.#confirmations.get(key);
    this.#requests.set(delivery, { event, id, shard, key, confirmation });
  }

  checkReply(event: EventOf<'send'>): void {
    const { method, delivery, reply } = isFields(event.message) ? event.message : {};
    const request = this.#requests.get(delivery);
    if (!request || !isFields(reply)) return;

    const { status, by } = reply;
    if (method === 'DecideTransaction' && status === 'ok')
      this.#confirmations.set(request.key, event);
    if (status === 'locked' && toText(by) === request.id) this.#reportOwnLock(request, event);
    if (status === 'prepared') this.#checkNotOver(request, event);
  }

  #reportOwnLock({ event, id, shard }: Request, reply: EventOf<'send'>): void {
    const text =
      `${reply.node} refused to prepare transaction ${id} in shard ${shard}, because of a lock ` +
      'that belongs to the same transaction.';
    this.report('tx/accepts-repeated-prepare', reply.node, text, [
      cite(event, `receives PrepareTransaction for ${id}`),
      cite(reply, `replies that ${id} has locked a key`),
    ]);
  }

  #checkNotOver({ event, id, shard, confirmation }: Request, reply: EventOf<'send'>): void {
    if (!confirmation) return;
    const text =
      `${reply.node} replied prepared to transaction ${id} in shard ${shard}, although it had ` +
      "confirmed that transaction's decision before the request arrived.";
    this.report('tx/rejects-late-prepare', reply.node, text, [
      cite(confirmation, `replies ok to the decision of ${id}`),
      cite(event, `receives PrepareTransaction for ${id}`),
      cite(reply, 'replies prepared'),
    ]);
  }
}
