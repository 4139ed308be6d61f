import { testAnswers } from './shared-tests.ts';

testAnswers('lab4', [
  { step: 'A3', mistake: 'polls every 3 seconds', from: 'Millis = 50', to: 'Millis = 3000' },
  {
    step: 'A3',
    mistake: 'replies not-leader after a long timeout',
    from: "waiter.term) this.settle(index, { status: 'unknown' })",
    to: "waiter.term) this.env.sleep(1500).then(() => waiter.tell({ status: 'not-leader' }))",
  },
  {
    step: 'A3',
    mistake: 'notices a lost term only once',
    from: 'term !== waiter.term)',
    to: '$& if ((this.lostTerm ??= waiter.term) === waiter.term)',
  },
  {
    step: 'B1',
    mistake: 'returns null for an empty string',
    from: 'answer: reply.answer',
    to: '$& || null',
  },
  {
    step: 'B2',
    mistake: 'sends a cas without a session',
    from: '{ operation, session }',
    to: "operation.op === 'cas' ? { operation } : $&",
  },
  {
    step: 'B2',
    mistake: 'takes a new number after unknown',
    from: 'this.target = (',
    to: "if (reply?.status === 'unknown') request.session.sequenceNum = ++this.sequenceNum; $&",
  },
  {
    step: 'B3',
    mistake: 'counts calls instead of storing their numbers',
    from: 'sequenceNum, answer }]',
    to: 'sequenceNum: (last?.sequenceNum ?? 0) + 1, answer }]',
  },
  {
    step: 'B3',
    mistake: 'loses the sessions in a request without one',
    from: '{ ...state, data }',
    to: '{ sessions: [], data }',
  },
  {
    step: 'B3',
    mistake: 'keeps only 19 sessions',
    from: 'sequenceNum, answer }]',
    to: '$&.slice(-19)',
  },
  {
    step: 'C2',
    mistake: 'restores a null result as an empty string',
    from: 'this.state = data;',
    to: `const sessions = data.sessions.map((call) => ({ ...call, answer: call.answer ?? '' }));
      this.state = { ...data, sessions };`,
  },
  {
    step: 'C2',
    mistake: 'saves only 10 sessions',
    from: 'return this.state;',
    to: 'return { ...this.state, sessions: this.state.sessions.slice(-10) };',
  },
  {
    step: 'C3',
    mistake: 'restarts the deadline after registering',
    from: 'reply = await this.retry(deadline',
    to: 'reply = await this.retry(this.env.now() + within',
  },
  {
    step: 'C3',
    mistake: 'evicts one session too many in a batch',
    from: 'sessions.slice(-MAX_SESSIONS)',
    to: 'sessions.length >= 2 * MAX_SESSIONS ? sessions.slice(MAX_SESSIONS + 1) : sessions',
  },
  {
    step: 'C3',
    mistake: 'registers again only once',
    from: 'this.clientId = undefined',
    to: 'if ((this.expiries = (this.expiries ?? 0) + 1) === 1) $&',
  },
  {
    step: 'D2',
    mistake: 'gives up if any peer is down',
    from: 'await Promise.all(this.peers.map(ask));',
    to: `const replies = await Promise.all(
        this.peers.map((peer) => this.env.rpc.call(peer, 'ReadIndex', {}, { timeout: 700 })));
      if (replies.every(Boolean)) first.resolve(replies.find(({ index }) => index)?.index);`,
  },
  {
    step: 'D2',
    mistake: 'hands out an unconfirmed read index',
    from: '(await this.askRaft()) ?? null',
    to: 'this.replica.raft.status().isLeader ? this.replica.lastApplied : null',
  },
  {
    step: 'D3',
    mistake: 'forgets what a session read returned',
    from: 'this.seen = Math.max(',
    to: 'if (!read) $&',
  },
  {
    step: 'D3',
    mistake: 'forgets its index when it registers again',
    from: 'this.sequenceNum = 0;',
    to: '$& this.seen = 0;',
  },
  {
    step: 'D3',
    mistake: 'asks Raft before every session read',
    from: 'if (this.replica.lastApplied >= seen)',
    to: 'await this.askRaft(); $&',
  },
  {
    step: 'D3',
    mistake: 'treats a session read at index 0 as an ordinary read',
    from: 'if (seen !== undefined)',
    to: 'if (seen)',
  },
]);
