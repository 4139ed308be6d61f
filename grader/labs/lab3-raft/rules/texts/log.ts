/** Rules about how followers and leaders append to the log, and about efficiency. */
import type { Rule } from '../../../../kit/monitor.ts';

const NOTE = '12-raft-log';
const SAFETY = '13-raft-safety';
const DISK = '14-raft-persistence';

export const logRuleTexts = [
  {
    id: 'consistency-check',
    sentence:
      'A follower accepts AppendEntries only if its own entry at prevLogIndex has term ' +
      'prevLogTerm.',
    from: 'B1',
    note: `${NOTE}#consistency-check`,
    cites: 'Raft §5.3, Figure 2: AppendEntries 2',
    question:
      'Does your follower have an entry at prevLogIndex, and is its term prevLogTerm? Does your ' +
      'code check both, for heartbeats too?',
  },
  {
    id: 'accepts-matching-entries',
    sentence:
      'A follower accepts an AppendEntries from the current term if the logs match at ' +
      'prevLogIndex.',
    from: 'B1',
    note: `${NOTE}#consistency-check`,
    cites: 'Raft §5.3',
    question:
      'Which conditions make your follower reject an AppendEntries? Which one applies to ' +
      'this request?',
  },
  {
    id: 'truncate-on-conflict',
    sentence: "A follower removes entries only if they conflict with the leader's log.",
    from: 'B1',
    note: `${NOTE}#truncate-only-on-conflict`,
    cites: 'Raft, Figure 2: AppendEntries 3',
    question:
      'Which lines of your code can shorten the log? What do they do when a short AppendEntries ' +
      'arrives late?',
  },
  {
    id: 'ack-durable',
    sentence: 'A follower saves new entries before it acknowledges them.',
    from: 'B1',
    note: `${DISK}#save-before-you-reply`,
    cites: 'Raft, Figure 2',
    question:
      'Suppose your follower acknowledges entries and then crashes. Are these entries on its disk?',
    withoutCrash: {
      question: 'Does your follower always call env.disk.save for new entries before it replies?',
    },
  },
  {
    id: 'log-matching',
    sentence: 'If two logs have the same term at an index, they are identical up to that index.',
    from: 'B1',
    note: `${NOTE}#consistency-check`,
    cites: 'Raft §5.3, Figure 3',
    question: 'How does your follower calculate the index of each new entry?',
  },
  {
    id: 'entry-origin',
    sentence: 'Only the leader of a term creates entries in that term.',
    from: 'B1',
    note: `${NOTE}#proposing-a-command`,
    cites: 'Raft §5.3',
    question:
      'Which line of your code creates new entries? Can that line run on a server that is not ' +
      'the leader?',
  },
  {
    id: 'leader-append-only',
    sentence: 'A leader never removes or changes entries in its own log.',
    from: 'B2',
    note: `${NOTE}#nextindex-and-matchindex`,
    cites: 'Raft, Figure 3',
    question: 'Which lines of your code can shorten the log? Can they run on a leader?',
  },
  {
    id: 'names-own-entry',
    sentence: "A leader's prevLogIndex and prevLogTerm refer to an entry in its own log.",
    from: 'B2',
    note: `${NOTE}#nextindex-and-matchindex`,
    cites: 'Raft, Figure 2: AppendEntries',
    question:
      'How does your leader compute prevLogIndex and prevLogTerm? Which lines change nextIndex, ' +
      'and for which replies?',
  },
  {
    id: 'next-index-backs-off',
    sentence: 'If a follower rejects entries, the leader sends earlier entries or a snapshot.',
    from: 'B2',
    note: `${NOTE}#nextindex-and-matchindex`,
    cites: 'Raft §5.3',
    question:
      'How does nextIndex change when a follower rejects entries? Could a late reply raise ' +
      'it again?',
  },
  {
    id: 'propose-index',
    sentence: '`propose` returns the index and term at which the command was appended.',
    from: 'B2',
    note: `${NOTE}#proposing-a-command`,
    cites: 'Raft §5.3',
    question:
      'Does `propose` read the index before or after it appends the command? What if two ' +
      'commands arrive at the same time?',
  },
  {
    id: 'accepts-proposals',
    sentence: 'A leader accepts every proposal, except during a leadership transfer.',
    from: 'B2',
    judgesSpeed: true,
    note: `${NOTE}#proposing-a-command`,
    cites: 'Raft §5.3, Figure 2',
    question: 'Which conditions make your `propose` return undefined? Can one be true on a leader?',
  },
  {
    id: 'leader-completeness',
    sentence: 'A leader has every entry that was committed in an earlier term.',
    from: 'B2',
    note: `${SAFETY}#leader-completeness`,
    cites: 'Raft §5.4, Figure 3',
    question:
      'A leader lacks a committed entry. Which servers voted for this leader, and what was in ' +
      'their logs?',
  },
  {
    id: 'log-holds-proposals',
    sentence:
      'A log contains only proposed commands, without extra copies, and up to one no-op per term.',
    from: 'B2',
    note: `${NOTE}#proposing-a-command`,
    question:
      'Which lines of your code append entries? Does each entry come from exactly one call to ' +
      '`propose`, apart from the no-op that a new leader may append?',
  },
  {
    id: 'few-round-trips',
    sentence: "A leader needs only a few round trips to find where a follower's log differs.",
    from: 'B4',
    judgesSpeed: true,
    onRequest: true,
    note: `${NOTE}#fast-backtracking`,
    cites: 'Raft §5.3, last paragraphs',
    question:
      'When a follower rejects entries, what does its reply tell the leader about the ' +
      "follower's log?",
  },
  {
    id: 'retries-immediately',
    sentence: 'When a rejection lowers nextIndex, the leader sends its next request immediately.',
    from: 'B2',
    judgesSpeed: true,
    onRequest: true,
    note: `${NOTE}#nextindex-and-matchindex`,
    cites: 'Raft §5.3',
    question: 'After your leader has lowered nextIndex, which line sends the next request?',
  },
  {
    id: 'thrifty-saves',
    sentence: 'A server does not save data that is already on its disk.',
    from: 'C3',
    judgesSpeed: true,
    onRequest: true,
    note: `${DISK}#fewer-saves`,
    question:
      'Before your server saves, does it check whether anything has changed? Does a heartbeat ' +
      'change anything?',
  },
  {
    id: 'few-messages',
    sentence: 'Servers send no more messages than the assignment allows.',
    from: 'A2',
    judgesSpeed: true,
    onRequest: true,
    needsWholeRun: true,
    note: `${NOTE}#retries-batching-and-pipelining`,
    question:
      'Which events make your leader send a message? What does it do while a follower does not ' +
      'reply?',
  },
  {
    id: 'few-bytes',
    sentence: 'A leader does not keep sending entries that a follower has acknowledged.',
    from: 'B2',
    judgesSpeed: true,
    onRequest: true,
    needsWholeRun: true,
    note: `${NOTE}#retries-batching-and-pipelining`,
    question:
      'Which entries does your leader put into each message? Does the follower already have ' +
      'some of them?',
  },
] as const satisfies readonly Rule[];
