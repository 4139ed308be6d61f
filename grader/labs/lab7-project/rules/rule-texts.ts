/** Lab 7's rules. Violations at the same event are reported in this order, causes first. */
import type { Rule } from '../../../kit/monitor.ts';

const WHO_HAD_IT =
  'Which server determined the last answer, and what did it know about the other calls? Did each ' +
  'of them take effect exactly once?';
const WHO_WAS_BEHIND =
  'Where was each of the two values decided? What did the servers that decided the second one ' +
  'know about the first?';
const WHAT_WAS_SAVED = 'If a server restarted, what had it saved, and what did it load?';

/** Students choose their own protocol, so these texts must not assume quorums or a leader. */
export const ruleTexts: readonly Rule[] = [
  {
    id: 'no-throw',
    sentence: 'A server never throws an error, even if messages are lost or other servers crash.',
    from: 'A',
    note: '04-messages-and-rpc#the-five-ways-in-which-a-call-fails',
    question:
      'Which line threw the error? What did that line assume about its input, and what ' +
      'guarantees that?',
  },
  {
    id: 'nothing-invented',
    sentence: 'A server returns only values that some call supplied for that key.',
    from: 'A',
    note: '17-consistency#linearizability',
    question:
      'Where does this value come from? Can two keys share the same storage, or can a reply be ' +
      'matched to the wrong call?',
  },
  {
    id: 'linearizable',
    sentence: 'Calls appear to execute one at a time, consistent with real-time order.',
    from: 'A',
    note: '17-consistency#linearizability',
    cites: 'Herlihy and Wing, Linearizability (1990)',
    question: `${WHO_HAD_IT} ${WHAT_WAS_SAVED}`,
    withoutCrash: { question: WHO_HAD_IT },
  },
  {
    id: 'agreement',
    sentence: 'All propose calls for a key return the same value.',
    from: 'B',
    note: '28-consensus#what-consensus-promises',
    cites: 'Lamport, Paxos Made Simple (2001), §2.1',
    question: `${WHO_WAS_BEHIND} ${WHAT_WAS_SAVED}`,
    withoutCrash: { question: WHO_WAS_BEHIND },
  },
  {
    id: 'majority-answers',
    sentence:
      'In a calm period, every call returns within 10 s, even if some servers stay down, as your ' +
      'claim allows.',
    from: 'A',
    note: '04-messages-and-rpc#timeouts',
    judgesSpeed: true,
    question:
      'What is this call waiting for? If a message was lost or a server is down, which line ' +
      'retries, and how soon?',
  },
];
