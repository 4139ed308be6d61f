/** Checks the maps that balance.ts returns and controllers write, and the results of `change`. */
import type { EventOf, Plain } from '#harness';
import type { Change, Config } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, formatResult, isDeepEqual } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { formatChange } from '../../story/labels.ts';
import { isConfig, isOwners, parseConfig, type ConfigWrite } from '../../story/map-tracker.ts';
import { describeMalformedMap, describeMalformedText } from './malformed-map.ts';
import {
  describeGroupChange,
  findBalanceProblem,
  findChangeProblem,
  findConfigProblem,
  formatGroups,
  formatOwners,
  includesChange,
  leadsToGroups,
  type MapProblem,
} from './map-problems.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { MapChange, PlannedMap, RunFacts, RunWatcher } from '../facts/run-facts.ts';

const RULES = [
  'shards-have-owners',
  'balanced',
  'few-moves',
  'only-the-change',
  'changes-on-request',
  'written-once',
  'changes-count',
] as const;
type Context = RuleContext<typeof RULES>;

const OWNERS_FORM = 'an array with one group ID for each shard';
const CONFIG_FORM = 'a Config: { num, shards, groups }, as types.ts defines it';

export const mapRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new MapRules(context, facts);
    return {
      onPlanned: (planned) => rules.checkPlan(planned),
      onWrite: (write) => rules.checkWrite(write),
      onChanged: (asked, num, returned) => rules.checkChange(asked, num, returned),
    };
  },
};

class MapRules extends RulesWithFacts<Context, RunFacts> {
  checkPlan({ called, returned }: PlannedMap): void {
    const [{ method, args, node }, { value }] = [called, returned];
    const isBalancing = method === 'balanced';
    if (!(isBalancing ? isOwners(value) : isConfig(value))) {
      const form = isBalancing ? OWNERS_FORM : CONFIG_FORM;
      const found = describeMalformedMap(value, isBalancing);
      const text = `${method} should return ${form}, but ${found}.`;
      const row = cite(returned, `${method} returns ${formatResult(returned)}`);
      return this.report('shards-have-owners', node, text, [row]);
    }
    const said = cite(returned, `${method} returns ${describeMap(value)}`);
    if (isBalancing) {
      const [before, groups] = args as [Config['shards'], readonly string[]];
      const problem = findBalanceProblem(before, value as Config['shards'], groups);
      const asked = `balanced(${formatOwners(before)}; ${formatGroups(groups)})`;
      return this.#reportProblem(problem, node, [cite(called, asked), said]);
    }
    const [before, change] = args as unknown as [Config, Change];
    const problem = findChangeProblem(before, change, value as unknown as Config);
    const asked = `${formatChange(change)}, from ${describeMap(before as unknown as Plain)}`;
    this.#reportProblem(problem, node, [cite(called, asked), said]);
  }

  #reportProblem(problem: MapProblem | undefined, node: string, events: readonly Evidence[]): void {
    if (problem) this.report(problem.rule, node, problem.text, events);
  }

  checkWrite({ num, text, before, node, event }: ConfigWrite): void {
    const last = this.facts.map.configs[num - 1];
    const config = parseConfig(text);
    const writer = this.facts.writers.get(num);
    const stored = cite(event, `holds configuration ${num}: ${text}`);
    const written = writer ? [writer, stored] : [stored];
    if (!config) {
      const said =
        `Configuration ${num} in the directory should be the JSON of ${CONFIG_FORM}, ` +
        `but ${describeMalformedText(text)}.`;
      return this.report('shards-have-owners', node, said, written);
    }
    if (before === undefined && last) {
      // A custom scenario may write a configuration itself, through a client.
      const isOwnWrite = writer && this.facts.roles.get(writer.node)?.role !== 'client';
      if (isOwnWrite && this.facts.openChanges.size === 0 && !isSameMap(last, config)) {
        const said = `Configuration ${num} changes the map, but no call to change was pending.`;
        this.report('changes-on-request', writer.node, said, written);
      }
      const problem = this.#findBadConfig(num, last, config) ?? this.#findOtherChange(last, config);
      return this.#reportProblem(problem, node, written);
    }
    const said =
      before === undefined
        ? `Configuration ${num} was written before configuration ${num - 1}.`
        : `Configuration ${num} was already in the directory, and a later write replaced it.`;
    this.report('written-once', node, said, written);
  }

  /** A write doesn't show which change it was for, so this says what changed and what was asked. */
  #findBadConfig(num: number, last: Config, config: Config): MapProblem | undefined {
    const problem = findConfigProblem(last, config);
    if (!problem) return undefined;
    const changes = [...this.facts.openChanges.values()].map(({ change }) => change);
    const asked = changes.length > 0 ? changes.map(formatChange).join('; ') : 'none';
    const question = changes.some((change) => leadsToGroups(last, change, config))
      ? ''
      : ' No pending change leads to those groups. Which configuration did your controller ' +
        'start from, and which change did it apply?';
    const text =
      `Configuration ${num} ${describeGroupChange(last, config)} (pending changes: ${asked}). ` +
      `${problem.text}${question}`;
    return { ...problem, text };
  }

  /** A controller may write a configuration that changes nothing, for example as a marker. */
  #findOtherChange(last: Config, config: Config): MapProblem | undefined {
    if (isSameMap(last, config)) return undefined;
    const changes = [...this.facts.openChanges.values()].map(({ change }) => change);
    const problems = changes.map((change) => findChangeProblem(last, change, config));
    const [change, problem] = [changes.at(-1), problems.at(-1)];
    if (!change || !problem || problems.includes(undefined)) return undefined;
    const text =
      `No requested change leads from ${describeMap(last as unknown as Plain)} to ` +
      `${describeMap(config as unknown as Plain)}. The last request was ${formatChange(change)}. ` +
      problem.text;
    return { rule: 'only-the-change', text };
  }

  checkChange(
    { change, newest, called }: MapChange,
    num: number,
    returned: EventOf<'return'>,
  ): void {
    const config = this.facts.map.configs[num];
    if (config && num >= newest && includesChange(config, change)) return;
    const state = !config
      ? 'is not in the directory'
      : num < newest
        ? `is stale: the directory already had configuration ${newest} when the call began`
        : `does not include the change. Its owners are ${formatOwners(config.shards)}`;
    const text =
      `${called.node} returned ok with configuration ${num} for ${formatChange(change)}, but ` +
      `that configuration ${state}.`;
    this.report('changes-count', called.node, text, [
      cite(called, `is asked to ${formatChange(change)}`),
      cite(returned, `returns ok with configuration ${num}`),
    ]);
  }
}

const isSameMap = (a: Config, b: Config): boolean =>
  isDeepEqual([a.shards, a.groups], [b.shards, b.groups]);

/** Formats a list of owners as `g1 g1 …`, or a configuration as `configuration 3: g1 g1 …`. */
function describeMap(value: Plain): string {
  if (Array.isArray(value)) return formatOwners(value as Config['shards']);
  const { num, shards } = value as unknown as Config;
  return `configuration ${num}: ${formatOwners(shards)}`;
}
