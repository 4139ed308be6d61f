import type { Millis, NodeId } from '#harness';
import type { Evidence, Monitor, MonitorContext, Rule } from '../monitor.ts';
import type { Specification } from './specification.ts';

/** How a rule is described to students. By default, it's checked from the first step on. */
export type RuleText = Omit<Rule, 'from' | 'note' | 'methods'> &
  Partial<Pick<Rule, 'from' | 'note'>>;

export type RuleContext = Omit<MonitorContext, 'report'> & {
  /** Reports a violation of this rule. `proof` cites the few events that show it. */
  readonly report: (node: NodeId, text: string, proof?: readonly Evidence[]) => void;
  /** @internal The models of the lab's `checkLinearizable` rules. */
  readonly specifications: readonly Specification[];
};

/** A rule, together with the code that checks it. */
export type LabRule = RuleText &
  Pick<Rule, 'methods'> & {
    /** Called at the start of each run. Keep the run's state in local variables. */
    watch(context: RuleContext): Monitor;
    /** @internal Set by `checkLinearizable`. */
    readonly specification?: Specification;
    /** @internal Set by `checkDeadline`. */
    readonly deadline?: Millis;
  };

/** Type-checks a rule and returns it unchanged. */
export const defineRule = (rule: LabRule): LabRule => rule;
