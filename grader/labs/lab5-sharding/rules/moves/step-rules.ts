/** Checks the migration protocol (freeze, install, delete) by watching its messages. */
import type { Shard } from '../../../../../labs/lab5-sharding/types.ts';
import { cite, findOwn } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { formatStep } from '../../story/labels.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AnsweredStep, RunFacts, RunWatcher, SentStep } from '../facts/run-facts.ts';

const RULES = [
  'moves-by-the-map',
  'handed-over-until-installed',
  'installs-what-was-frozen',
  'installed-before-deleted',
  'old-steps-do-nothing',
] as const;
type Context = RuleContext<typeof RULES>;

export const stepRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new StepRules(context, facts);
    return {
      onStep: (step) => rules.checkStep(step),
      onStepDelivered: (step, delivery) => rules.recordDelivery(step, delivery),
      onStepAnswered: (answered) => rules.checkReply(answered),
    };
  },
};

class StepRules extends RulesWithFacts<Context, RunFacts> {
  readonly #frozenFor = new Map<Shard, number>();
  readonly #deletesSinceFreeze = new Map<Shard, AnsweredStep>();
  /**
   * For each shard, the configuration number of the latest migration known to have delivered it.
   */
  readonly #arrivedFor = new Map<Shard, number>();
  /** The delivery IDs of freezes that arrived after their migration's delete. */
  readonly #lateFreezes = new Set<number>();
  /** The last install of each migration that has reached a server, keyed by "shard num". */
  readonly #installs = new Map<string, SentStep>();

  checkStep(step: SentStep): void {
    const { method, from, to, args } = step;
    const { shard, num } = args;
    const sent = cite(step.event, `sends ${formatStep(step)} to ${to}`);
    const { map } = this.facts;
    const problem = this.#findMapProblem(step);
    if (problem !== undefined)
      this.report(
        'moves-by-the-map',
        from,
        `${from} sent ${formatStep(step)} to ${to}. ${problem}`,
        [sent],
      );
    if (method !== 'DeleteShard' || map.isDone('InstallShard', { shard, num })) return;
    const install = this.#installs.get(`${shard} ${num}`);
    const text =
      `${from} told ${to} to delete shard ${shard} for configuration ${num} before the new ` +
      'owner had replied ok to the install. ' +
      (install
        ? `InstallShard reached ${install.to} and may have taken effect, but only an ok counts. ` +
          'Repeat the freeze and the install until you get one.'
        : 'No InstallShard has reached the new owner.');
    const installed =
      install && cite(install.event, `sends ${formatStep(install)} to ${install.to}`);
    this.report('installed-before-deleted', from, text, installed ? [installed, sent] : [sent]);
  }

  /** Explains how a step contradicts the shard map, if it does. */
  #findMapProblem({ method, args: { shard, num }, to }: SentStep): string | undefined {
    const { map } = this.facts;
    if (!map.configs[num]) return `Configuration ${num} is not in the directory.`;
    const move = map.movesOf(num).find((one) => one.shard === shard);
    if (!move) return `Configuration ${num} does not move shard ${shard}.`;
    const group = method === 'InstallShard' ? move.to : move.from;
    if (this.facts.groupOf(to) === group) return undefined;
    // Shrinking may remove the recipient from the run. In that case, use the configuration to find
    // out whether it belongs to the right group.
    const { groups } = map.configs[method === 'InstallShard' ? num : num - 1] ?? {};
    if (!this.facts.roles.has(to) && findOwn(groups, group ?? '')?.includes(to)) return undefined;
    return `Configuration ${num} moves shard ${shard} from ${move.from ?? 'nobody'} to ${move.to}.`;
  }

  recordDelivery(step: SentStep, delivery: number): void {
    if (step.method === 'InstallShard') this.#checkContents(step);
    if (step.method === 'FreezeShard' && this.facts.map.isDone('DeleteShard', step.args))
      this.#lateFreezes.add(delivery);
  }

  /**
   * Checks that a shard with a previous owner isn't installed empty. Only the first install for
   * each configuration is checked, because later ones have no effect.
   */
  #checkContents(step: SentStep): void {
    const { args, from } = step;
    const { shard, num, state } = args;
    const name = `${shard} ${num}`;
    const isFirst = !this.#installs.has(name);
    this.#installs.set(name, step);
    const owner = this.facts.map.movesOf(num).find((move) => move.shard === shard)?.from;
    if (!isFirst || state !== null || !owner) return;
    const text =
      `${from} told ${step.to} to install shard ${shard} as an empty shard, but configuration ` +
      `${num} moves it from ${owner}, so its data would be lost.`;
    const sent = cite(step.event, `sends ${formatStep(step)} with state: null`);
    this.report('installs-what-was-frozen', from, text, [sent]);
  }

  #recordArrival(shard: Shard, num: number): void {
    this.#arrivedFor.set(shard, Math.max(num, this.#arrivedFor.get(shard) ?? 0));
  }

  checkReply(answer: AnsweredStep): void {
    const { step, reply, delivery, event } = answer;
    const { method, args, to } = step;
    const { shard, num } = args;
    if (reply.status !== 'ok') return;
    if (method === 'InstallShard') this.#recordArrival(shard, num);
    if (method === 'DeleteShard') this.#deletesSinceFreeze.set(shard, answer);
    if (method !== 'FreezeShard') return;
    const answered = cite(event, `replies to ${formatStep(step)}`);
    if (reply.state !== null) {
      this.#deletesSinceFreeze.delete(shard);
      this.#frozenFor.set(shard, num);
      // The group returned the shard's data, so all earlier migrations must have delivered it.
      this.#recordArrival(shard, num - 1);
      if (!this.#lateFreezes.has(delivery)) return;
      const text =
        `${to} handed over shard ${shard} for configuration ${num}, but the request was stale: ` +
        'that move had already ended with DeleteShard.';
      return this.report('old-steps-do-nothing', to, text, [answered]);
    }
    if ((this.#arrivedFor.get(shard) ?? 0) >= num) return;
    const text =
      `${to} replied state: null to the freeze of shard ${shard} for configuration ${num}, but ` +
      'the new owner has not confirmed the install yet.';
    const old = this.#frozenFor.get(shard) === num && this.#deletesSinceFreeze.get(shard);
    if (!old || old.step.args.num >= num)
      return this.report('handed-over-until-installed', to, text, [answered]);
    const cause =
      ` Since the freeze, ${old.step.to} replied ok to ${formatStep(old.step)}. For which ` +
      'configuration numbers does your group delete a frozen shard?';
    const deleted = cite(old.event, `replies ok to ${formatStep(old.step)}`);
    this.report('handed-over-until-installed', to, text + cause, [deleted, answered]);
  }
}
