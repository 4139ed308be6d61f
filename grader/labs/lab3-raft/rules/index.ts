/** Assembles Lab 3's rule book from the rule texts and the monitors. */
import type { MonitorFactory, RuleBook } from '../../../kit/monitor.ts';
import { budgetRules } from './wire/budgets.ts';
import { clusterRecoversRule } from './progress/cluster-recovers.ts';
import { commitRules } from './log/commit-rules.ts';
import { RunFacts } from './facts/run-facts.ts';
import { followsCommitRule } from './log/follows-commit.ts';
import { heartbeatRules } from './elections/heartbeat-rules.ts';
import { leaderAnswerRules } from './wire/leader-answers.ts';
import { livenessRules } from './progress/liveness-rules.ts';
import { logRules } from './log/log-rules.ts';
import { TraceReader } from './facts/trace-reader.ts';
import { messageBudgetRules } from './wire/message-budgets.ts';
import { newEntryRules } from './log/new-entry-rules.ts';
import { replicationRules } from './log/replication-rules.ts';
import { membershipMonitor } from './challenges/membership-rules.ts';
import { electionTimeoutRule } from './elections/election-timeout.ts';
import { preVoteMonitor } from './challenges/pre-vote-rules.ts';
import { readConfirmationMonitor } from './challenges/read-confirmation.ts';
import { readMonitor } from './challenges/read-rules.ts';
import { retryRule } from './log/retries-immediately.ts';
import { ruleTexts } from './rule-texts.ts';
import { snapshotRules } from './log/snapshot-rules.ts';
import { startsElectionRule } from './elections/starts-election.ts';
import { leadsUntilRemovedMonitor } from './challenges/leads-until-removed.ts';
import { takesSnapshotsMonitor } from './log/takes-snapshots.ts';
import { termRules } from './elections/term-rules.ts';
import { timersKeepRunningRule } from './elections/timers-keep-running.ts';
import { transferMonitor } from './challenges/transfer-rules.ts';
import { voteRules } from './elections/vote-rules.ts';
import { wireRules } from './wire/wire-rules.ts';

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
  timersKeepRunningRule,
  clusterRecoversRule,
  messageBudgetRules,
  budgetRules,
  retryRule,
  followsCommitRule,
];

/** These rules share one monitor, so that each event is processed only once. */
const raftMonitor: MonitorFactory = {
  rules: groups.flatMap(({ rules }): readonly string[] => rules),
  create: (context) => new TraceReader(new RunFacts(context, groups)),
};

/** The rule book with only the main monitor, for labs that build on Raft. */
export const raftCoreRules: RuleBook = { rules: ruleTexts, monitors: [raftMonitor] };

export const lab3Rules: RuleBook = {
  rules: ruleTexts,
  monitors: [
    raftMonitor,
    preVoteMonitor,
    transferMonitor,
    readMonitor,
    readConfirmationMonitor,
    membershipMonitor,
    takesSnapshotsMonitor,
    leadsUntilRemovedMonitor,
  ],
};
