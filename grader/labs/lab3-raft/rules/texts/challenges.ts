/** Rules about the challenges of part E. */
import type { Rule } from '../../../../kit/monitor.ts';

const CHALLENGES = '23-raft-challenges';
const PREVOTE = 'Ongaro, dissertation §9.6';
const TRANSFER = 'Ongaro, dissertation §3.10';
const READS = 'Ongaro, dissertation §6.4';
const CHANGES = '16-membership';
const CHANGE = 'Ongaro, dissertation §4.1';

export const challengeRuleTexts = [
  {
    id: 'pre-vote-first',
    sentence: 'A server starts an election only after a majority has granted its pre-vote.',
    from: 'E1',
    onRequest: true,
    note: `${CHALLENGES}#pre-vote`,
    cites: PREVOTE,
    question:
      'Which replies did your server count before it started the election? Did they all answer ' +
      'the same pre-vote?',
  },
  {
    id: 'pre-vote-up-to-date',
    sentence: "A server grants a pre-vote only if the candidate's log is up-to-date.",
    from: 'E1',
    onRequest: true,
    note: `${CHALLENGES}#pre-vote`,
    cites: PREVOTE,
    question: 'Does your PreVote handler compare logs in the same way as your RequestVote handler?',
  },
  {
    id: 'refuses-while-led',
    sentence: 'A server refuses pre-votes if it is the leader or has just heard from the leader.',
    from: 'E1',
    onRequest: true,
    note: `${CHALLENGES}#pre-vote`,
    cites: PREVOTE,
    question:
      'Before your server grants a pre-vote, does it check when it last heard from a leader, ' +
      'and whether it is the leader itself?',
  },
  {
    id: 'pre-vote-changes-nothing',
    sentence: "A pre-vote (a trial vote) does not change any server's term or vote.",
    from: 'E1',
    onRequest: true,
    note: `${CHALLENGES}#pre-vote`,
    cites: PREVOTE,
    question:
      'Which lines change the term or the vote? Can a PreVote request or reply reach one of ' +
      'them?',
  },
  {
    id: 'hands-over',
    sentence:
      'On a calm, fast network, a leadership transfer finishes before any election timeout ' +
      'expires.',
    from: 'E2',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHALLENGES}#leadership-transfer`,
    cites: TRANSFER,
    question:
      'Which entries does the successor need before it can take over, and which message ' +
      'starts its election?',
  },
  {
    id: 'pauses-during-transfer',
    sentence: 'A leader accepts no proposals during a leadership transfer.',
    from: 'E2',
    onRequest: true,
    note: `${CHALLENGES}#leadership-transfer`,
    cites: TRANSFER,
    question:
      'If a leader accepts proposals during a leadership transfer, when can the chosen ' +
      'follower catch up?',
  },
  {
    id: 'leads-on-after-failed-transfer',
    sentence: 'After a failed leadership transfer, the old leader accepts proposals again.',
    from: 'E2',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHALLENGES}#leadership-transfer`,
    cites: TRANSFER,
    question: 'What ends a leadership transfer if the successor is down?',
  },
  {
    id: 'read-is-fresh',
    sentence: 'A read sees every command that was committed before the read began.',
    from: 'E3',
    onRequest: true,
    note: `${CHALLENGES}#reads-without-the-log`,
    cites: READS,
    question:
      'Before your leader answers a read, how does it know that its commitIndex covers ' +
      'everything committed so far?',
  },
  {
    id: 'read-is-confirmed',
    sentence:
      'A leader answers a read only after fresh replies confirm that it is still the leader.',
    from: 'E3',
    onRequest: true,
    note: `${CHALLENGES}#reads-without-the-log`,
    cites: READS,
    question:
      'Which replies does your leader count for a read? When were their requests sent, and can ' +
      'one server count twice?',
  },
  {
    id: 'read-ends',
    sentence: 'Every read finishes, returning either an index or `undefined`.',
    from: 'E3',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHALLENGES}#reads-without-the-log`,
    cites: READS,
    question:
      'How many replies does your leader need for a read? What happens if they never arrive?',
  },
  {
    id: 'read-is-answered',
    sentence:
      'In a calm, connected majority, a leader that has committed an entry in its term ' +
      'answers reads.',
    from: 'E3',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHALLENGES}#reads-without-the-log`,
    cites: READS,
    question:
      'Which conditions make your `readIndex` keep waiting or return `undefined`? Which one ' +
      'holds here?',
  },
  {
    id: 'one-change-at-a-time',
    sentence:
      'A membership change adds or removes one server and is committed before the next ' +
      'change.',
    from: 'E4',
    onRequest: true,
    note: `${CHANGES}#single-server-changes`,
    cites: CHANGE,
    question:
      'How many servers does your leader add or remove in one change? Is the previous change ' +
      'already committed?',
  },
  {
    id: 'own-term-first',
    sentence: 'A leader changes the configuration only after committing an entry in its own term.',
    from: 'E4',
    onRequest: true,
    note: `${CHANGES}#single-server-changes`,
    cites: 'Ongaro, message to raft-dev of 10 July 2015',
    question:
      'Could an earlier leader have started a membership change that your new leader does not ' +
      'know about?',
  },
  {
    id: 'counts-by-newest',
    sentence: 'A server counts majorities using the newest configuration in its log.',
    from: 'E4',
    note: `${CHANGES}#configurations-in-the-log`,
    cites: CHANGE,
    question:
      'Which list of members defines a majority in your code, and when does that list change?',
  },
  {
    id: 'leaves-when-removed',
    sentence: 'A leader steps down when its own removal is committed.',
    from: 'E4',
    onRequest: true,
    note: `${CHANGES}#new-and-removed-servers`,
    cites: 'Ongaro, dissertation §4.2.2',
    question:
      'When a membership change is committed, does your leader check whether it is still a member?',
  },
  {
    id: 'leads-until-removed',
    sentence: 'A leader that removes itself remains leader until that change is committed.',
    from: 'E4',
    explainsVacuous: true,
    note: `${CHANGES}#new-and-removed-servers`,
    cites: 'Ongaro, dissertation §4.2.2',
    question: 'What makes your leader step down after it has appended its own removal?',
  },
  {
    id: 'snapshot-servers',
    sentence: "A snapshot lists the servers that were members at the snapshot's last entry.",
    from: 'E4',
    onRequest: true,
    note: `${CHANGES}#review-questions`,
    cites: 'Ongaro, dissertation §5.1',
    question:
      "Where does a snapshot's `servers` come from? Is that the configuration at the snapshot's " +
      'last entry?',
  },
  {
    id: 'accepts-permitted-change',
    sentence: 'In a calm period, a leader accepts every permitted membership change.',
    from: 'E4',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHANGES}#single-server-changes`,
    cites: CHANGE,
    question:
      'Which conditions make your `changeServers` return `undefined`? Which one holds here?',
  },
  {
    id: 'members-keep-up',
    sentence:
      'A calm, connected majority of the members promptly applies each command that its ' +
      'leader accepts.',
    from: 'E4',
    judgesSpeed: true,
    onRequest: true,
    note: `${CHANGES}#new-and-removed-servers`,
    cites: 'Ongaro, dissertation §4.2.1',
    question: 'Which servers does your leader send entries to? When does that list change?',
  },
] as const satisfies readonly Rule[];
