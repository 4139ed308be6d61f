/** The rule book of Lab 3. */
import type { MonitorFactory, RuleBook } from '../../../kit/monitor.ts';
import { budgetRules } from './budgets.ts';
import { commitRules } from './commit-rules.ts';
import { RunFacts } from './run-facts.ts';
import { heartbeatRules } from './heartbeat-rules.ts';
import { leaderAnswerRules } from './leader-answers.ts';
import { livenessRules } from './liveness-rules.ts';
import { logRules } from './log-rules.ts';
import { TraceReader } from './trace-reader.ts';
import { messageBudgetRules } from './message-budgets.ts';
import { newEntryRules } from './new-entry-rules.ts';
import { replicationRules } from './replication-rules.ts';
import { membershipMonitor } from './membership-rules.ts';
import { electionTimeoutRule } from './election-timeout.ts';
import { preVoteMonitor } from './pre-vote-rules.ts';
import { readConfirmationMonitor } from './read-confirmation.ts';
import { readMonitor } from './read-rules.ts';
import { retryRule } from './retries-immediately.ts';
import { ruleTexts } from './rule-texts.ts';
import { snapshotRules } from './snapshot-rules.ts';
import { startsElectionRule } from './starts-election.ts';
import { termRules } from './term-rules.ts';
import { transferMonitor } from './transfer-rules.ts';
import { voteRules } from './vote-rules.ts';
import { wireRules } from './wire-rules.ts';

const groups = [
  wireRules,
  termRules,
  voteRules,
  logRules,
  newEntryRules,
  replicationRules,
  commitRules,
  snapshotRules,
  electionTimeoutRule,
  startsElectionRule,
  leaderAnswerRules,
  heartbeatRules,
  livenessRules,
  messageBudgetRules,
  budgetRules,
  retryRule,
];

/** One monitor: the rules share what they remember, and each event is read once. */
const raftMonitor: MonitorFactory = {
  rules: groups.flatMap(({ rules }): readonly string[] => rules),
  create: (context) => new TraceReader(new RunFacts(context, groups)),
};

export const lab3Rules: RuleBook = {
  rules: ruleTexts,
  monitors: [
    raftMonitor,
    preVoteMonitor,
    transferMonitor,
    readMonitor,
    readConfirmationMonitor,
    membershipMonitor,
  ],
};
