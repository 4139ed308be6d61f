/** The rules of Part D. If one event breaks several, they are reported in this order. */
import type { Rule } from '../../../kit/monitor.ts';

const TRANSACTIONS = '20-transactions';

export const transactionRuleTexts = [
  {
    id: 'tx/decided-once',
    sentence: "A transaction's decision never changes once it is in the directory.",
    from: 'D2',
    note: `${TRANSACTIONS}#replicating-the-decision`,
    question:
      'Which operation does your clerk use to write a decision, and what value does it expect?',
  },
  {
    id: 'tx/decided-before-told',
    sentence:
      'A client sends commit only if the directory says commit, and abort only if it does not.',
    from: 'D2',
    note: `${TRANSACTIONS}#replicating-the-decision`,
    question: 'What does your clerk wait for before it sends a decision to a group?',
  },
  {
    id: 'tx/nothing-invented',
    sentence: 'A transaction reads only values that a client has written.',
    from: 'D1',
    note: `${TRANSACTIONS}#multi-key-compare-and-swap`,
    question: 'Which line of your code could have produced this value?',
  },
  {
    id: 'tx/aborted-writes-nothing',
    sentence: 'If any `cas` in a transaction fails, the transaction writes nothing.',
    from: 'D1',
    note: `${TRANSACTIONS}#multi-key-compare-and-swap`,
    question: 'Where does your code check that every `cas` found its expected value?',
  },
  {
    id: 'tx/no-lost-update',
    sentence: 'No two writes replace the same value.',
    from: 'D1',
    note: `${TRANSACTIONS}#locks-and-two-phase-commit`,
    question: "What can other clients do to a key between your transaction's read and its write?",
  },
  {
    id: 'tx/all-or-nothing',
    sentence: 'A transaction reads and writes all of its keys at a single moment.',
    from: 'D1',
    note: `${TRANSACTIONS}#multi-key-compare-and-swap`,
    question: 'Was there a moment when this client held the locks on all of its keys?',
  },
  {
    id: 'tx/keeps-writes',
    sentence: 'A key keeps its value until a later write replaces it.',
    from: 'D1',
    note: `${TRANSACTIONS}#late-lock-requests`,
    question: 'An old value reappeared. Which code could have stored or returned it?',
  },
  {
    id: 'tx/fresh-answers',
    sentence: 'A transaction sees every write that was acknowledged before it began.',
    from: 'D1',
    note: `${TRANSACTIONS}#locks-and-two-phase-commit`,
    question: 'Where was the acknowledged value stored when this transaction read the key?',
  },
  {
    id: 'tx/accepts-repeated-prepare',
    sentence: "A transaction's own locks don't block its `PrepareTransaction`.",
    from: 'D1',
    onRequest: true,
    note: `${TRANSACTIONS}#locks-and-two-phase-commit`,
    question: 'The first reply was lost. Does your group check whose lock it has found?',
  },
  {
    id: 'tx/rejects-late-prepare',
    sentence: 'A shard never replies `prepared` to a transaction whose decision it has received.',
    from: 'D3',
    onRequest: true,
    note: `${TRANSACTIONS}#late-lock-requests`,
    question:
      'What does your shard remember about a transaction after a commit, and after an abort?',
  },
  {
    id: 'tx/honest-outcome',
    sentence:
      'A transaction returns `unknown` only at its deadline, or if its session has expired.',
    from: 'D1',
    note: `${TRANSACTIONS}#blocking`,
    question: 'What made your clerk return unknown before the deadline, and could it have retried?',
  },
  {
    id: 'tx/ends-by-deadline',
    sentence: 'A transaction returns no later than its deadline.',
    from: 'D1',
    isEfficiencyRule: true,
    judgesSpeed: true,
    note: `${TRANSACTIONS}#blocking`,
    question: 'What was your clerk waiting for when the deadline passed?',
  },
  {
    id: 'tx/unlocks-its-keys',
    sentence:
      'On a calm network, the decision of a transaction reaches every shard where it locked keys.',
    from: 'D1',
    isEfficiencyRule: true,
    judgesSpeed: true,
    note: `${TRANSACTIONS}#locks-and-two-phase-commit`,
    question: 'Where does your clerk release its locks after a transaction ends?',
  },
  {
    id: 'tx/no-livelock',
    sentence:
      "Clerks don't abort each other's transactions so often that one takes over 6 seconds.",
    from: 'D3',
    judgesSpeed: true,
    note: `${TRANSACTIONS}#abandoned-locks`,
    question: 'How long does your clerk wait for a rival that it has already aborted once?',
  },
  {
    id: 'transactions-succeed',
    sentence: 'On a calm network, a transaction is answered within 6 seconds.',
    from: 'D1',
    judgesSpeed: true,
    note: `${TRANSACTIONS}#blocking`,
    question:
      'Which reply does this transaction keep getting, and what does your clerk do about it?',
  },
] as const satisfies readonly Rule[];
