/** Applies Lab 4's recovery rules to the group that owns each shard. */
import type { Millis, Plain, TraceEvent } from '#harness';
import { CatchUpRule, RECOVERY_RULES, watchRecovery, type FindOwners } from '#kit/lab4';
import type { Key } from '#lab4';
import { shardOf, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import { isChecked } from '../../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RunFacts, RunWatcher, SentStep } from '../facts/run-facts.ts';
import { ShardQuiet } from '../facts/shard-quiet.ts';
import type { RuleContext } from '../rule-texts.ts';

type Context = RuleContext<typeof RECOVERY_RULES>;

export const recoveryRules = {
  rules: RECOVERY_RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    if (!RECOVERY_RULES.some((rule) => isChecked(context, rule))) return {};
    const rules = new RecoveryRules(context, facts);
    return {
      onEvent: (event) => rules.observe(event),
      onStepDelivered: (step) => step.event.forged && rules.recordStep(step, false),
      onStepAnswered: ({ step, reply }) => reply.status === 'ok' && rules.recordStep(step, true),
    };
  },
};

type Install = { readonly step: SentStep; readonly at: Millis; readonly isConfirmed: boolean };

class RecoveryRules extends RulesWithFacts<Context, RunFacts> {
  readonly #quiet = new ShardQuiet(this.facts, { needsMap: false });
  readonly #monitor = watchRecovery(this.context, (key) => this.#findOwners(key));
  readonly #catchUp = new CatchUpRule(this.context, (key) => this.#findOwners(key));
  /** Each shard's newest install, unless the shard has been frozen since. */
  readonly #installs = new Map<Shard, Install>();
  #hasTransactions = false;

  /**
   * Forwards calls, returns and faults to Lab 4's monitor. Messages aren't forwarded: the monitor
   * needs them only to detect stuck calls, and Lab 5's `calls-succeed` already covers those.
   */
  observe(event: TraceEvent): void {
    const { type } = event;
    this.#quiet.observe(event);
    this.#catchUp.observe(event);
    if (type === 'return' || type === 'crash' || type === 'fault') this.#monitor.observe(event);
    if (type !== 'invoke') return;
    this.#hasTransactions ||= event.method === 'transact';
    // Skip attempts that may fail in a correct program: a request without a clerk can be blocked by
    // a transaction's lock, and a clerk can't route a call until a map exists.
    if (event.method === 'ask' ? this.#hasTransactions : this.facts.map.newest.num === 0) return;
    if (event.method !== 'transact') return this.#monitor.observe(event);
    const [clerk = 0, operations, options = {}] = event.args;
    const [first] = operations as readonly Plain[];
    if (first) this.#monitor.observe({ ...event, method: 'call', args: [clerk, first, options] });
  }

  recordStep(step: SentStep, isConfirmed: boolean): void {
    const { shard, num } = step.args;
    const last = this.#installs.get(shard);
    if (last?.isConfirmed && num <= last.step.args.num) return;
    if (step.method !== 'InstallShard') this.#installs.delete(shard);
    else this.#installs.set(shard, { step, at: this.context.now(), isConfirmed });
  }

  #findOwners(key: Key): ReturnType<FindOwners> {
    const { map, roles, world } = this.facts;
    const { since, minority } = this.#quiet;
    const install = this.#installs.get(shardOf(key));
    const role = install && roles.get(install.step.to);
    if (!install || role?.role !== 'server' || since === undefined) return undefined;
    // In step B1, the scenario sends the install itself. Assume that it took effect even without a
    // reply, unless a fault could have lost it.
    if (!install.isConfirmed && (since > install.at || role.servers.length > 1)) return undefined;
    const move = map.lastMoveOf(shardOf(key));
    if (move && (move.num !== install.step.args.num || move.to !== role.group)) return undefined;
    const servers = role.servers.filter((id) => world.nodes.get(id)?.isAwake && !minority.has(id));
    return { servers, since: Math.max(since, install.at) };
  }
}
