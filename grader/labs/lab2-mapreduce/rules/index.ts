/** Lab 2's rules and the monitor that checks them. */
import type { MonitorFactory, RuleBook } from '../../../kit/monitor.ts';
import { outputRules } from './output-rules.ts';
import { progressRules } from './progress-rules.ts';
import { removalRules } from './removal-rules.ts';
import { ruleTexts } from './rule-texts.ts';
import { RunFacts } from './run-facts.ts';
import { scheduleRules } from './schedule-rules.ts';

const groups = [outputRules, scheduleRules, progressRules, removalRules];

/** A single monitor runs all the rules, so they share state and each event is processed once. */
const jobMonitor: MonitorFactory = {
  rules: groups.flatMap(({ rules }): readonly string[] => rules),
  create: (context) => new RunFacts(context, groups),
};

export const lab2Rules: RuleBook = { rules: ruleTexts, monitors: [jobMonitor] };
