/** The rule book of Lab 4: the rules of the Raft below come first. */
import type { MonitorFactory, RuleBook, RuleGroup } from '../../../kit/monitor.ts';
import { answerRules } from './answer-rules.ts';
import { clerkRules } from './clerk-rules.ts';
import { commitRules } from './commit-rules.ts';
import { copyRules } from './copy-rules.ts';
import { expiryRules } from './expiry-rules.ts';
import { givenNameMonitor } from './given-name-rule.ts';
import { historyRules } from './history-rules.ts';
import { logRules } from './log-rules.ts';
import { memoryRules } from './memory-rules.ts';
import { nameRules } from './name-rules.ts';
import { oldSessionsRule } from './old-sessions-rule.ts';
import { progressRules } from './progress-rules.ts';
import { raftRulesMonitor, raftRuleTexts } from './raft-rules.ts';
import { readRules } from './read-rules.ts';
import { resultMonitor } from './result-forms.ts';
import { ruleTexts } from './rule-texts.ts';
import { RunFacts, type RunWatcher } from './run-facts.ts';
import { sessionReadRules } from './session-read-rules.ts';
import { sessionRules } from './session-rules.ts';
import { storeMonitor } from './store-rules.ts';
import { wireMonitor } from './wire-rules.ts';

const groups = [
  nameRules,
  sessionRules,
  expiryRules,
  memoryRules,
  oldSessionsRule,
  commitRules,
  answerRules,
  copyRules,
  historyRules,
  logRules,
  clerkRules,
  progressRules,
];

/** Only part D checks these, so they are a monitor of their own: that of no other part. */
const readGroups = [readRules, sessionReadRules];

/** One monitor: the rules share what they remember, and each event is read once. */
export const createKvMonitor = (
  all: readonly RuleGroup<RunFacts, RunWatcher>[],
): MonitorFactory => ({
  rules: all.flatMap(({ rules }) => rules),
  create: (context) => new RunFacts(context, all),
});

export const lab4Rules: RuleBook = {
  rules: [...raftRuleTexts, ...ruleTexts],
  monitors: [
    raftRulesMonitor,
    wireMonitor,
    resultMonitor,
    storeMonitor,
    givenNameMonitor,
    createKvMonitor(groups),
    createKvMonitor(readGroups),
  ],
};
