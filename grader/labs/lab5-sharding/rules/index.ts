/** Lab 5's rules and monitors. The rules for the underlying Raft come first. */
import { raftRuleTexts } from '#kit/lab4';
import type { MonitorFactory, RuleBook } from '../../../kit/monitor.ts';
import { commitRules } from './moves/commit-rules.ts';
import { deadlineMonitor } from './transactions/deadline-rules.ts';
import { decisionMonitor, explainByDecisions } from './transactions/decision-rules.ts';
import { evictionRules } from './store/eviction-rules.ts';
import { handoverRules } from './moves/handover-rules.ts';
import { mapRules } from './map/map-rules.ts';
import { progressRules } from './progress/progress-rules.ts';
import { raftRulesMonitor } from './store/raft-rules.ts';
import { recoveryRules } from './progress/recovery-rules.ts';
import { resultMonitor } from './wire/result-forms.ts';
import { ruleTexts } from './rule-texts.ts';
import { RunFacts } from './facts/run-facts.ts';
import { sessionRules } from './store/session-rules.ts';
import { servingRules } from './store/serving-rules.ts';
import { stepRules } from './moves/step-rules.ts';
import { storageRules } from './moves/storage-rules.ts';
import { storeMonitor, storeRuleTexts } from './store/store-rules.ts';
import { prepareRules } from './transactions/prepare-rules.ts';
import { transactionMonitor } from './transactions/transaction-rules.ts';
import { unlockRules } from './transactions/unlock-rules.ts';
import { wireMonitor } from './wire/wire-rules.ts';

const groups = [
  mapRules,
  stepRules,
  handoverRules,
  commitRules,
  servingRules,
  sessionRules,
  evictionRules,
  storageRules,
  progressRules,
  recoveryRules,
  prepareRules,
  unlockRules,
];

/** One monitor runs all the rule groups, so they can share state and parse each event once. */
const shardMonitor: MonitorFactory = {
  rules: groups.flatMap(({ rules }): readonly string[] => rules),
  create: (context) => new RunFacts(context, groups),
};

/** A stall is often the effect of a safety violation, so the safety rules come first. */
const ownRules = [...ruleTexts, ...storeRuleTexts].toSorted(
  (a, b) => Number(a.judgesSpeed ?? false) - Number(b.judgesSpeed ?? false),
);

export const lab5Rules: RuleBook = {
  rules: [...raftRuleTexts, ...ownRules],
  monitors: [
    raftRulesMonitor,
    wireMonitor,
    resultMonitor,
    shardMonitor,
    storeMonitor,
    decisionMonitor,
    explainByDecisions(transactionMonitor),
    deadlineMonitor,
  ],
};
