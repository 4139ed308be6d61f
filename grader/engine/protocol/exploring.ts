/** What the parent and a host must agree on to explore a scenario. */
import { safetyRules, type RuleBook } from '../../kit/monitor.ts';

/**
 * Returns the rules that must hold under any injected fault. That excludes rules about timing, and
 * rules about a whole run, because a fault may prevent part of the scenario from happening.
 */
export const rulesUnderFaults = (book: RuleBook): RuleBook => ({
  ...book,
  rules: safetyRules(book).filter(({ needsWholeRun }) => !needsWholeRun),
});

/**
 * Chooses the rules to check while shrinking a failure. Normally these are the rules that hold
 * under injected faults. If the violated rule isn't among them, the failure came from the
 * fault-free run, so the full rule set applies.
 */
export function chooseRulesForShrinking(book: RuleBook, violatedId: string): RuleBook {
  const reduced = rulesUnderFaults(book);
  return reduced.rules.some(({ id }) => id === violatedId) ? reduced : book;
}

/** Counts the possible *plans*, which are sets of one or two faults. */
export const countPlans = (faults: number): number => faults + (faults * (faults - 1)) / 2;
