/** Checks that a group's snapshots don't keep the data of a shard that has migrated away. */
import type { EventOf, Millis, Plain } from '#harness';
import type { Operation } from '#lab4';
import {
  shardOf,
  type GroupId,
  type MoveArgs,
  type Shard,
} from '../../../../../labs/lab5-sharding/types.ts';
import { isChecked } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { formatStep } from '../../story/labels.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AnsweredStep, RunFacts, RunWatcher } from '../facts/run-facts.ts';

const RULES = ['keeps-nothing'] as const;
type Context = RuleContext<typeof RULES>;

export const storageRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    if (!isChecked(context, 'keeps-nothing')) return {};
    const rule = new StorageRule(context, facts);
    return {
      onStepAnswered: (answered) => rule.recordStep(answered),
      onEvent(event) {
        if (event.type === 'invoke' && event.method === 'call') rule.recordWrite(event);
        if (event.type === 'return') rule.recordAnswer(event);
        if (event.type === 'probe' && event.name === 'apply') rule.recordIndex(event);
        if (event.type === 'durable') rule.checkSnapshot(event);
      },
    };
  },
};

export const MAX_DELETE_TIME: Millis = 2000;

class StorageRule extends RulesWithFacts<Context, RunFacts> {
  /**
   * Maps each written value to its shard. We stop tracking a value once it has been returned to a
   * clerk, because the group may legitimately cache it in that clerk's session.
   */
  readonly #texts = new Map<string, Shard>();
  readonly #applied = new Map<GroupId, number>();
  /** The log index by which a shard must have been deleted, keyed by group and shard. */
  readonly #deleted = new Map<string, number>();
  /** The last confirmed migration step, keyed by group and shard. */
  readonly #lastSteps = new Map<string, AnsweredStep>();

  recordWrite({ args }: EventOf<'invoke'>): void {
    const operation = args[1] as Operation;
    if (operation.op !== 'get' && operation.value)
      this.#texts.set(operation.value, shardOf(operation.key));
  }

  recordAnswer({ value }: EventOf<'return'>): void {
    const { answer } = (value ?? {}) as { answer?: Plain };
    if (typeof answer !== 'string') return;
    for (const text of this.#texts.keys()) if (answer.includes(text)) this.#texts.delete(text);
  }

  recordIndex({ node, data }: EventOf<'probe'>): void {
    const group = this.facts.groupOf(node);
    const { index } = data as { index: number };
    if (group !== undefined)
      this.#applied.set(group, Math.max(index, this.#applied.get(group) ?? 0));
  }

  recordStep(answered: AnsweredStep): void {
    const { method, args, to } = answered.step;
    const group = this.facts.groupOf(to);
    if (group === undefined || answered.reply.status !== 'ok') return;
    if (method === 'InstallShard') this.#expectDelete(args);
    const place = `${group} ${args.shard}`;
    this.#lastSteps.set(place, answered);
    // A group replies ok to a stale step but ignores it.
    if (args.num !== this.facts.map.lastMoveOf(args.shard)?.num) return;
    if (method === 'DeleteShard') this.#deleted.set(place, this.#applied.get(group) ?? 0);
    if (method === 'InstallShard') this.#deleted.delete(place);
  }

  /**
   * Requires the old owner to delete its copy within `MAX_DELETE_TIME` of the install, even if it
   * never receives DeleteShard.
   */
  #expectDelete({ shard, num }: MoveArgs): void {
    this.context.after(MAX_DELETE_TIME, () => {
      const move = this.facts.map.lastMoveOf(shard);
      if (move?.num !== num || move.from === null) return;
      const place = `${move.from} ${shard}`;
      if (!this.#deleted.has(place)) this.#deleted.set(place, this.#applied.get(move.from) ?? 0);
    });
  }

  checkSnapshot(event: EventOf<'durable'>): void {
    const { node, cells } = event;
    const group = this.facts.groupOf(node);
    const snapshot = cells['snapshot'] as { lastIncludedIndex: number; data: Plain } | undefined;
    if (group === undefined || !snapshot) return;
    const saved = JSON.stringify(snapshot.data);
    for (const [text, shard] of this.#texts) {
      // A shard that comes back can be in a snapshot before its install has been confirmed.
      if (this.facts.map.newest.shards[shard] === group) continue;
      const deletedAt = this.#deleted.get(`${group} ${shard}`) ?? Infinity;
      if (snapshot.lastIncludedIndex < deletedAt || !saved.includes(text)) continue;
      const said =
        `Shard ${shard} has left ${group} and its new owner has installed it, but a snapshot of ` +
        `${node} still contains "${text}", which was written to that shard.`;
      const last = this.#lastSteps.get(`${group} ${shard}`);
      this.report('keeps-nothing', node, said, [
        ...(last ? [cite(last.event, `replies ok to ${formatStep(last.step)}`)] : []),
        cite(event, `saves a snapshot up to entry ${snapshot.lastIncludedIndex}`),
      ]);
    }
  }
}
