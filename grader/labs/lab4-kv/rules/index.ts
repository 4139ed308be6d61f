/** Lab 4's rules and monitors. The rules for the underlying Raft come first. */
import type { RuleBook } from '../../../kit/monitor.ts';
import { answerRules } from './log/answer-rules.ts';
import { clerkRules } from './progress/clerk-rules.ts';
import { commitRules } from './log/commit-rules.ts';
import { restoreRules } from './log/restore-rules.ts';
import { expiryRules } from './sessions/expiry-rules.ts';
import { assignedIdMonitor } from './sessions/assigned-id-rule.ts';
import { historyRules } from './history/history-rules.ts';
import { logRules } from './log/log-rules.ts';
import { evictionRules } from './sessions/eviction-rules.ts';
import { uniqueIdRules } from './sessions/unique-id-rules.ts';
import { oldSessionsRule } from './sessions/old-sessions-rule.ts';
import { peekRule } from './log/peek-rule.ts';
import { progressRules } from './progress/progress-rules.ts';
import { raftRulesMonitor, raftRuleTexts } from './log/raft-rules.ts';
import { readRules } from './reads/read-rules.ts';
import { resultMonitor } from './wire/result-forms.ts';
import { ruleTexts } from './rule-texts.ts';
import { createKvMonitor } from './facts/run-facts.ts';
import { sessionReadRules } from './reads/session-read-rules.ts';
import { sessionRules } from './sessions/session-rules.ts';
import { storeMonitor } from './history/store-rules.ts';
import { wireMonitor } from './wire/wire-rules.ts';

const groups = [
  uniqueIdRules,
  sessionRules,
  expiryRules,
  evictionRules,
  oldSessionsRule,
  commitRules,
  answerRules,
  restoreRules,
  peekRule,
  historyRules,
  logRules,
  clerkRules,
  progressRules,
];

/** These have a separate monitor, because only Part D needs to run them. */
const readGroups = [readRules, sessionReadRules];

export const lab4Rules: RuleBook = {
  rules: [...raftRuleTexts, ...ruleTexts],
  monitors: [
    raftRulesMonitor,
    wireMonitor,
    resultMonitor,
    storeMonitor,
    assignedIdMonitor,
    createKvMonitor(groups),
    createKvMonitor(readGroups),
  ],
};
