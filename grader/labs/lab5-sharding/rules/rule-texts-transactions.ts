/** The rules of part D, in the order in which violations of one event are said. */
import type { Rule } from '../../../kit/monitor.ts';

const TRANSACTIONS = '20-transactions';

export const transactionRuleTexts = [
  {
    id: 'tx/decided-once',
    sentence: 'A decision in the directory never changes.',
    from: 'D2',
    note: `${TRANSACTIONS}#decide-once`,
    question: 'Which operation does your clerk send to the directory, and what does it expect?',
  },
  {
    id: 'tx/decided-before-told',
    sentence:
      'A client tells a group to commit or abort only after the directory has this decision.',
    from: 'D2',
    note: `${TRANSACTIONS}#decide-once`,
    question: 'Who else could have decided this transaction before you told the group?',
  },
  {
    id: 'tx/nothing-invented',
    sentence: 'A transaction reads only values that a client has written.',
    from: 'D1',
    note: `${TRANSACTIONS}#all-or-nothing`,
    question: 'Which line of your code could have built this value?',
  },
  {
    id: 'tx/aborted-writes-nothing',
    sentence: 'If one `cas` of a transaction fails, the transaction writes nothing.',
    from: 'D1',
    note: `${TRANSACTIONS}#all-or-nothing`,
    question: 'Who knows whether every `cas` has found what it expects, and when?',
  },
  {
    id: 'tx/no-lost-update',
    sentence: 'No two writes replace the same value.',
    from: 'D1',
    note: `${TRANSACTIONS}#locks`,
    question: 'What can another client do after you have read a key, and before you write to it?',
  },
  {
    id: 'tx/all-or-nothing',
    sentence: 'Other clients see all of a transaction, or nothing of it.',
    from: 'D1',
    note: `${TRANSACTIONS}#all-or-nothing`,
    question: 'Was there one moment at which this client had locked all its keys?',
  },
  {
    id: 'tx/keeps-writes',
    sentence: 'A written value stays until another write replaces it.',
    from: 'D1',
    note: `${TRANSACTIONS}#late-messages`,
    question: 'An old value reappeared. Which code could have stored or returned it?',
  },
  {
    id: 'tx/fresh-answers',
    sentence: 'A transaction finds every write that was confirmed before it began.',
    from: 'D1',
    note: `${TRANSACTIONS}#locks`,
    question: 'Where was the confirmed value when this transaction looked?',
  },
  {
    id: 'tx/honest-outcome',
    sentence:
      'A transaction returns `unknown` only at its deadline, or if a group forgot its client.',
    from: 'D1',
    note: `${TRANSACTIONS}#it-blocks`,
    question: 'What could your clerk still have tried?',
  },
  {
    id: 'tx/ends-by-deadline',
    sentence: 'A transaction ends at its deadline at the latest.',
    from: 'D1',
    judgesSpeed: true,
    note: `${TRANSACTIONS}#it-blocks`,
    question: 'Which of your waits does not know how much time is left?',
  },
  {
    id: 'tx/unlocks-its-keys',
    sentence: 'On a calm network, a client that has locked keys tells their shard the decision.',
    from: 'D1',
    isPacing: true,
    judgesSpeed: true,
    note: `${TRANSACTIONS}#locks`,
    question: 'Your transaction has ended. Who has to wait now, if nobody removes its locks?',
  },
  {
    id: 'transactions-succeed',
    sentence: 'On a calm network, a transaction is answered within 6 seconds.',
    from: 'D1',
    judgesSpeed: true,
    note: `${TRANSACTIONS}#it-blocks`,
    question:
      'What does this transaction wait for? If it is a lock, can its holder still release it?',
  },
] as const satisfies readonly Rule[];
