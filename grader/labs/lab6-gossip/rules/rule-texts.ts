/** Lab 6's rules. Violations at the same event are reported in this order, causes first. */
import type { MonitorContext, Rule } from '../../../kit/monitor.ts';

const GOSSIP = '25-gossip';
const MERGING = '26-merging';
const SESSIONS = 'Terry et al., Session Guarantees for Weakly Consistent Replicated Data (1994)';

const table = [
  {
    id: 'no-throw',
    sentence: 'A replica never throws an error, even if messages are lost or other replicas crash.',
    from: 'A',
    note: `${GOSSIP}#eventual-consistency`,
    question:
      'Which line threw the error? What did that line assume about its input, and what ' +
      'guarantees that?',
  },
  {
    id: 'always-answers',
    sentence: 'A replica answers immediately, and rejects only sessions that may be ahead of it.',
    from: 'A',
    note: `${GOSSIP}#eventual-consistency`,
    question:
      "Does the answer match the types in types.ts? If it's `not-yet`, what does the token " +
      "require that this replica doesn't have?",
  },
  {
    id: 'nothing-invented',
    sentence: 'A read returns only values that were written to its key, with no duplicates.',
    from: 'A',
    note: `${GOSSIP}#version-vectors`,
    question:
      'Where does your replica store this value, and which write put it there? Can two ' +
      'different keys or values end up in the same place?',
  },
  {
    id: 'keeps-writes',
    sentence: 'A replica keeps a value until a remove or a put supersedes it.',
    from: 'A',
    note: `${GOSSIP}#crashes-and-durability`,
    question:
      'Was the write saved before the replica confirmed or showed it, and is it loaded again ' +
      'after a restart? Can a later write reuse its ID or its cell?',
    withoutCrash: {
      question:
        'Which code in your replica can drop, overwrite or hide a write? What does it check ' +
        'first?',
      note: `${GOSSIP}#version-vectors`,
    },
  },
  {
    id: 'counts-once',
    sentence: 'A counter includes every increment known to its replica exactly once.',
    from: 'B',
    note: `${MERGING}#counters`,
    question:
      'Which increments does this sum include? What does your merge do with a duplicate or ' +
      'reordered message?',
  },
  {
    id: 'removed-stays-removed',
    sentence: 'A removed or overwritten value reappears only if it is written again.',
    from: 'B',
    note: `${MERGING}#sets-and-tombstones`,
    question:
      'How does your merge tell a removed or replaced value from a new one? What does it do if ' +
      'the remove or put arrives before the write that it supersedes?',
  },
  {
    id: 'spreads',
    sentence:
      "After 30 s of calm, connected replicas have each other's writes, even if others are down.",
    from: 'A',
    judgesSpeed: true,
    note: `${GOSSIP}#anti-entropy`,
    cites: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987), §1',
    question:
      'Did the write reach this replica? If not, which replica should have sent it again? If it ' +
      'did, what did your merge do with it?',
  },
  {
    id: 'session-goes-forward',
    sentence: 'Every answer to a session reflects everything that the session has written or read.',
    from: 'C',
    note: `${MERGING}#session-tokens`,
    cites: `${SESSIONS}, §3.1 and §3.2`,
    question:
      'What does the token contain after the earlier call, and how does this replica compare it ' +
      'with its own state? Do both `read` and `write` check it?',
  },
  {
    id: 'causes-first',
    sentence: 'A session that has seen a write also sees the writes that it causally depends on.',
    from: 'C2',
    note: `${MERGING}#causal-consistency`,
    cites: `${SESSIONS}, §3.3 and §3.4`,
    question:
      'How does a replica know which writes a write depends on? What does it do with a write ' +
      "whose dependencies haven't arrived?",
  },
  {
    id: 'within-budget',
    sentence: 'Tokens, messages and bytes stay within their limits.',
    from: 'C',
    isEfficiencyRule: true,
    needsWholeRun: true,
    judgesSpeed: true,
    note: `${GOSSIP}#sending-deltas`,
    question:
      'What grows with the number of writes or replicas? How much of it does the receiver ' +
      'already have, what could be batched, and how often do your periodic loops send?',
  },
  {
    id: 'visible-soon',
    sentence: 'All running replicas show a write within the time that the scenario allows.',
    from: 'D',
    isEfficiencyRule: true,
    needsWholeRun: true,
    judgesSpeed: true,
    note: `${GOSSIP}#batching-and-overlay-networks`,
    question:
      'How many hops does a write take, and how long does it wait before each one? Which route ' +
      'does it take if a replica is down?',
  },
] as const satisfies readonly Rule[];

export const ruleTexts: readonly Rule[] = table;
export type RuleId = (typeof table)[number]['id'];
export type GossipContext = MonitorContext<RuleId>;
