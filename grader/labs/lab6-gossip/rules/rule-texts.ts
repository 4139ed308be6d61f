/** The rules of Lab 6, in the order in which violations of one event are said: causes first. */
import type { MonitorContext, Rule } from '../../../kit/monitor.ts';

const GOSSIP = '25-gossip';
const MERGING = '26-merging';
const SESSIONS = 'Terry et al., Session Guarantees for Weakly Consistent Replicated Data (1994)';

const table = [
  {
    id: 'no-throw',
    sentence: 'A replica never throws an error, even if messages are lost or other replicas crash.',
    from: 'A',
    note: `${GOSSIP}#always-answer`,
    question:
      'Which line threw the error? What did that line assume about its input, and what ' +
      'guarantees that?',
  },
  {
    id: 'always-answers',
    sentence: 'A replica answers immediately, and refuses only a session that may be ahead of it.',
    from: 'A',
    note: `${GOSSIP}#always-answer`,
    question:
      'Does the answer have the form of types.ts? If it is `not-yet`: which write does the ' +
      'token stand for that this replica lacks?',
  },
  {
    id: 'nothing-invented',
    sentence: 'A read lists only texts that were written to its key, each text once.',
    from: 'A',
    note: `${GOSSIP}#name-each-write`,
    question:
      'Where does your replica keep this text, and which write put it there? Can two keys, or ' +
      'two texts, end up in the same place?',
  },
  {
    id: 'keeps-writes',
    sentence: 'A replica keeps a text until a remove or a put that had this write ends it.',
    from: 'A',
    note: `${GOSSIP}#save-before-you-show`,
    question:
      'Was the write on the disk before the replica confirmed or showed it? After a restart, ' +
      'can another write get the same name, or the same place on the disk?',
    withoutCrash: {
      question:
        'Which other write has ended this one, or has the same name or place? Had its writer ' +
        'seen this write?',
      note: `${GOSSIP}#name-each-write`,
    },
  },
  {
    id: 'counts-once',
    sentence: 'A counter counts each increment that its replica has exactly once.',
    from: 'B',
    note: `${MERGING}#counters`,
    question:
      'What does your merge do with a message that comes twice, or after a newer one? How does ' +
      'it know which increments it has counted?',
  },
  {
    id: 'removed-stays-removed',
    sentence: 'A text that a remove or a put has ended returns only with another write.',
    from: 'B',
    note: `${MERGING}#carts`,
    question:
      'How does your merge tell a text that was removed or replaced from one that is new? And ' +
      'what does it do if the remove or the put arrives before the write that it ends?',
  },
  {
    id: 'spreads',
    sentence:
      "Replicas that are connected for 30 s, even through others, have each other's writes.",
    from: 'A',
    judgesSpeed: true,
    note: `${GOSSIP}#compare-and-repair`,
    cites: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987), §1',
    question:
      'Did the write never arrive: which replica sends it again, and to whom? Or did it arrive, ' +
      'and your merge threw it away?',
  },
  {
    id: 'session-goes-forward',
    sentence: 'An answer to a session includes all that this session has written or read.',
    from: 'C',
    note: `${MERGING}#tokens`,
    cites: `${SESSIONS}, §3.1 and §3.2`,
    question:
      'What does the token say after the earlier call, and how does this replica compare it with ' +
      'its own copy? Do `read` and `write` both do that?',
  },
  {
    id: 'causes-first',
    sentence: 'A session that has seen a write also finds the causes of this write.',
    from: 'C2',
    note: `${MERGING}#causes-first`,
    cites: `${SESSIONS}, §3.3 and §3.4`,
    question:
      'A write arrives before one that its writer had seen. How can the replica notice that, and ' +
      'what does it do with the write meanwhile?',
  },
  {
    id: 'within-budget',
    sentence: 'Tokens, messages and bytes stay within their limits.',
    from: 'C',
    isPacing: true,
    needsWholeRun: true,
    judgesSpeed: true,
    note: `${GOSSIP}#send-only-news`,
    question:
      'What grows with the number of writes, or of replicas? How much of it does the receiver ' +
      'already have, and what could travel together?',
  },
  {
    id: 'visible-soon',
    sentence: 'All replicas show a write within the time that the scenario allows.',
    from: 'D',
    isPacing: true,
    needsWholeRun: true,
    judgesSpeed: true,
    note: `${GOSSIP}#batch-and-route`,
    question:
      'Over how many links does a write travel, and how long does it wait before each? Which way ' +
      'does it take if a replica on its route is down?',
  },
] as const satisfies readonly Rule[];

export const ruleTexts: readonly Rule[] = table;
export type RuleId = (typeof table)[number]['id'];
export type GossipContext = MonitorContext<RuleId>;
