import { testAnswers } from './shared-tests.ts';

const mistakes = [
  {
    step: 'A3',
    killer: '4a-nobody-waits',
    mistake: 'polls every 3 seconds',
    from: 'Millis = 50',
    to: 'Millis = 3000',
  },
  {
    step: 'A3',
    killer: '4a-nobody-waits',
    mistake: 'replies not-leader after a long timeout',
    from: "waiter.term) this.settle(index, { status: 'unknown' })",
    to: "waiter.term) this.env.sleep(1500).then(() => waiter.tell({ status: 'not-leader' }))",
  },
  {
    step: 'A3',
    killer: '4a-nobody-waits',
    mistake: 'notices a lost term only once',
    from: 'term !== waiter.term)',
    to: '$& if ((this.lostTerm ??= waiter.term) === waiter.term)',
  },
  {
    step: 'A3',
    killer: '4a-nobody-waits',
    mistake: 'polls every second and ignores the term',
    from: /Millis = 50(.*) \|\| term !== waiter.term/s,
    to: 'Millis = 1000$1',
  },
  {
    step: 'A3',
    killer: '4a-nobody-waits',
    mistake: 'polls every second and forgets a replaced waiter',
    from: /Millis = 50(.*)this.settle\(proposed.index, [^;]*;/s,
    to: 'Millis = 1000$1',
  },
  {
    step: 'A3',
    killer: '4a-another-in-its-place',
    mistake: 'reuses its tags after a restart',
    from: 'this.env.random()',
    to: '(this.count = (this.count ?? 0) + 1)',
  },
  {
    step: 'B1',
    killer: '4b-finds-the-leader',
    mistake: 'returns null for an empty string',
    from: 'answer: reply.answer',
    to: '$& || null',
  },
  {
    step: 'B2',
    killer: '4b-clerks-of-one-node',
    mistake: 'sends a cas without a session',
    from: '{ operation, session }',
    to: "operation.op === 'cas' ? { operation } : $&",
  },
  {
    step: 'B2',
    killer: '4b-clerks-of-one-node',
    mistake: 'takes a new number after unknown',
    from: 'this.target = (',
    to: "if (reply?.status === 'unknown') request.session.sequenceNum = ++this.sequenceNum; $&",
  },
  {
    step: 'B2',
    killer: '4b-clerks-of-one-node',
    mistake: 'picks a 16-bit client ID',
    from: /(clientId = .*env.random\(\))/,
    to: '$1 * 2 ** 16 >>> 0',
  },
  {
    step: 'B3',
    killer: '4b-lost-reply',
    mistake: 'counts calls instead of storing their numbers',
    from: 'sequenceNum, answer }]',
    to: 'sequenceNum: (last?.sequenceNum ?? 0) + 1, answer }]',
  },
  {
    step: 'B3',
    killer: '4b-lost-reply',
    mistake: 'loses the sessions in a request without one',
    from: '{ ...state, data }',
    to: '{ sessions: [], data }',
  },
  {
    step: 'B3',
    killer: '4b-lost-reply',
    mistake: 'keeps only 19 sessions',
    from: 'sequenceNum, answer }]',
    to: '$&.slice(-19)',
  },
  {
    step: 'B3',
    killer: '4b-lost-reply',
    mistake: 'evicts the session that was created first',
    from: '[...others, { clientId, sequenceNum, answer }]',
    to: `last
      ? state.sessions.map((call) => (call === last ? { clientId, sequenceNum, answer } : call))
      : $&.slice(-20)`,
  },
  {
    step: 'C1',
    killer: '4c-short-log',
    mistake: 'drops its waiters when it restores a snapshot',
    from: 'this.machine.restore(',
    to: 'this.waiting.clear(); $&',
  },
  {
    step: 'C1',
    killer: '4c-short-log',
    mistake: 'keeps one applied entry too many',
    from: '>= MAX_LOG / 2',
    to: '> MAX_LOG + 1',
  },
  {
    step: 'C1',
    killer: '4c-short-log',
    mistake: 'takes no snapshot after a duplicate',
    from: /(const result = this.machine.apply.*?)(index - this.snapshotIndex)/s,
    to: 'const before = this.machine.snapshot(); $1 this.machine.snapshot() !== before && $2',
  },
  {
    step: 'C2',
    killer: '4c-late-retry',
    mistake: 'restores a null result as an empty string',
    from: 'this.state = data;',
    to: `const sessions = data.sessions.map((call) => ({ ...call, answer: call.answer ?? '' }));
      this.state = { ...data, sessions };`,
  },
  {
    step: 'C2',
    killer: '4c-late-retry',
    mistake: 'saves only 10 sessions',
    from: 'return this.state;',
    to: 'return { ...this.state, sessions: this.state.sessions.slice(-10) };',
  },
  {
    step: 'C3',
    killer: '4c-many-clerks',
    mistake: 'restarts the deadline after registering',
    from: 'reply = await this.retry(deadline',
    to: 'reply = await this.retry(this.env.now() + within',
  },
  {
    step: 'C3',
    killer: '4c-many-clerks',
    mistake: 'evicts one session too many in a batch',
    from: 'sessions.slice(-MAX_SESSIONS)',
    to: 'sessions.length >= 2 * MAX_SESSIONS ? sessions.slice(MAX_SESSIONS + 1) : sessions',
  },
  {
    step: 'C3',
    killer: '4c-many-clerks',
    mistake: 'registers again only once',
    from: 'this.clientId = undefined',
    to: 'if ((this.expiries = (this.expiries ?? 0) + 1) === 1) $&',
  },
  {
    step: 'D2',
    killer: '4d-any-server',
    mistake: 'gives up if any peer is down',
    from: 'await Promise.all(this.peers.map(ask));',
    to: `const replies = await Promise.all(
        this.peers.map((peer) => this.env.rpc.call(peer, 'ReadIndex', {}, { timeout: 700 })));
      if (replies.every(Boolean)) first.resolve(replies.find(({ index }) => index)?.index);`,
  },
  {
    step: 'D2',
    killer: '4d-any-server',
    mistake: 'hands out an unconfirmed read index',
    from: '(await this.askRaft()) ?? null',
    to: 'this.replica.raft.status().isLeader ? this.replica.lastApplied : null',
  },
  {
    step: 'D3',
    killer: '4d-own-writes',
    mistake: 'forgets what a session read returned',
    from: 'this.seen = Math.max(',
    to: 'if (!read) $&',
  },
  {
    step: 'D3',
    killer: '4d-old-copies',
    mistake: 'forgets its index when it registers again',
    from: 'this.sequenceNum = 0;',
    to: '$& this.seen = 0;',
  },
  {
    step: 'D3',
    killer: '4d-own-writes',
    mistake: 'asks Raft before every session read',
    from: 'if (this.replica.lastApplied >= seen)',
    to: 'await this.askRaft(); $&',
  },
  {
    step: 'D3',
    killer: '4d-own-writes',
    mistake: 'treats a session read at index 0 as an ordinary read',
    from: 'if (seen !== undefined)',
    to: 'if (seen)',
  },
];

const choices = ['A3', 'D1'].map((step) => ({
  step,
  choice: `leaves overwritten requests to a slow poll in ${step}`,
  from: /Millis = 50;(.*)(this.settle\(index, isMine)/s,
  to: 'Millis = 1500;$1if (isMine) $2',
}));

testAnswers('lab4', mistakes, choices);
