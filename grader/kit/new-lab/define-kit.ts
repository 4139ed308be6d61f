import { defaultMessageName } from '#harness';
import { describeAnyMessage } from '../any-messages.ts';
import { describeCall } from '../calls/call-history.ts';
import { guardLabels } from '../guard-labels.ts';
import type { FindSetup, LabKit } from '../lab-kit.ts';
import { NO_THROW, type MonitorFactory, type Rule } from '../monitor.ts';
import { createDefineScenario, type DefineScenario } from '../own-test.ts';
import { applyCustomDefaults } from '../scenario.ts';
import { createNodeBoot } from './boot-node.ts';
import type { LabRule } from './define-rule.ts';
import { LabStory, type AnyMethods } from './lab-story.ts';
import type { Specification } from './specification.ts';

export type KitOptions = {
  /** The invariants of every run. If one event violates several, the first is reported. */
  readonly rules?: readonly LabRule[];
};

const NO_THROW_RULE: Rule = {
  id: NO_THROW,
  sentence: 'A node never throws an error.',
  from: 'A',
  note: '',
  question: 'Which line threw the error? What did that line assume, and what guarantees that?',
};

/** The final check outlasts every deadline by this many ms, so that a rule reports a stuck call. */
const FINAL_WAIT = 60_000;

function toRule(rule: LabRule, specifications: readonly Specification[]): Rule {
  const { watch: _watch, specification: _specification, deadline, ...text } = rule;
  // Without a model, we can't tell whether a call is waiting for one that shrinking has removed.
  const needsAllCalls = deadline !== undefined && !specifications.some((spec) => spec.coversAll);
  return { from: 'A', note: '', ...(needsAllCalls && { needsAllCalls }), ...text };
}

const toMonitor = (rule: LabRule, specifications: readonly Specification[]): MonitorFactory => ({
  rules: [rule.id],
  create(context) {
    const monitor = rule.watch({
      ...context,
      specifications,
      report(node, text, proof = []) {
        if (!Array.isArray(proof as unknown) || typeof text !== 'string')
          throw new TypeError(
            `the rule ${rule.id} must call report(node, text, proof), with no ID`,
          );
        context.report(rule.id, node, text, proof);
      },
    });
    if (typeof monitor?.observe !== 'function')
      throw new TypeError(`watch of the rule ${rule.id} must return { observe(event) { … } }`);
    return monitor;
  },
});

/** Keeps a client's earlier calls if a call has a precondition: no `release` without `acquire`. */
const keepPreconditions =
  (specifications: readonly Specification[]): FindSetup =>
  (action, earlier) =>
    action.do === 'invoke' && specifications.some((spec) => spec.hasPrecondition(action))
      ? earlier.filter((other) => other.do === 'invoke' && other.node === action.node)
      : [];

const RULE_FIELDS = `id sentence from note question cites withoutCrash watch specification deadline
  onRequest isEfficiencyRule needsFinalCheck explainsVacuous needsWholeRun needsAllCalls judgesSpeed
  isRootCause methods`.split(/\s+/);

/** @throws TypeError that names the field */
function assertValidRules(rules: readonly LabRule[]): void {
  if (!Array.isArray(rules as unknown)) throw new TypeError('rules: expected a list');
  for (const [i, rule] of rules.entries()) {
    for (const field of ['id', 'sentence'] as const)
      if (typeof rule?.[field] !== 'string')
        throw new TypeError(`rules[${i}].${field}: expected a string`);
    if (typeof rule.watch !== 'function')
      throw new TypeError(`rules[${i}].watch: expected a function`);
    const unknown = Object.keys(rule).find((field) => !RULE_FIELDS.includes(field));
    if (unknown !== undefined)
      throw new TypeError(`rules[${i}].${unknown}: there is no such field`);
    if (rule.id === NO_THROW || rules.findIndex(({ id }) => id === rule.id) < i)
      throw new TypeError(`rules[${i}].id: there is already a rule ${rule.id}. Give it another id`);
  }
}

/**
 * Defines how a lab is tested. Its `story/index.ts` must export both results.
 * @example
 *   export const { kit, defineScenario } = defineKit<Client>({ rules: [checkDeadline(5000)] });
 */
export function defineKit<Methods extends object = AnyMethods>(
  options: KitOptions = {},
): { readonly kit: LabKit; readonly defineScenario: DefineScenario<LabStory<Methods>> } {
  const { rules = [], ...others } = options;
  const [unknownField] = Object.keys(others);
  if (unknownField !== undefined)
    throw new TypeError(`${unknownField}: there is no such field. defineKit takes only rules`);
  assertValidRules(rules);

  const specifications = rules.flatMap(({ specification }) => specification ?? []);
  const longestDeadline = Math.max(0, ...rules.map(({ deadline = 0 }) => deadline));
  const kit: LabKit = {
    rules: {
      rules: [NO_THROW_RULE, ...rules.map((rule) => toRule(rule, specifications))],
      monitors: rules.map((rule) => toMonitor(rule, specifications)),
    },
    isStrict: true,
    isCustom: true,
    createStory: (world, scenario, program) => new LabStory(world, scenario, program),
    runFinalCheck: (story: LabStory) => story.runFinalCheck(longestDeadline + FINAL_WAIT),
    createBoot: createNodeBoot,
    findSetup: keepPreconditions(specifications),
    createMessageNamer: () => defaultMessageName,
    labels: guardLabels({ foldsRepeats: true, describe: describeAnyMessage, describeCall }),
  };
  return { kit, defineScenario: createDefineScenario(applyCustomDefaults({})) };
}
