import { testAnswers } from './shared-tests.ts';

const PLAIN_OBJECT = '{ get(key) { return this[key]; }, set(key, value) { this[key] = value; } }';

testAnswers('lab6', [
  {
    step: 'A2',
    killer: '6a-chain',
    mistake: 'contacts one random peer per second',
    from: /(INTERVAL: Millis =) 250([^]*)peer(, \{ kind: 'vector')/,
    to: '$1 1000$2peers[Math.floor(env.random() * peers.length)]$3',
  },
  {
    step: 'B1',
    killer: '6b-count-apart',
    mistake: 'keeps sums in a plain object',
    from: 'new Map<Key, number>()',
    to: PLAIN_OBJECT,
  },
  {
    step: 'B2',
    killer: '6b-siblings',
    mistake: 'hides an empty value',
    from: '!isSuperseded(put)',
    to: 'put.value && $&',
  },
  {
    step: 'C1',
    killer: '6c-no-way-back',
    mistake: "a write's token forgets what the session has read",
    from: '{ token: log.vector }',
    to: '{ token: log.vector.map((count, origin) => (origin === write.origin ? count : 0)) }',
  },
  {
    step: 'C2',
    killer: '6c-reply-first',
    mistake: 'applies a remove ahead of its causes',
    from: 'this.isBehind(write.before)',
    to: "write.change.kind === 'remove' ? write.sequence > this.countOf(write.origin) + 1 : $&",
  },
  {
    step: 'D1',
    killer: '6d-catch-up',
    mistake: 'sends one small batch per slow round',
    from: /(INTERVAL: Millis =) 250([^]*)start \+ (WRITES_PER_MESSAGE)/,
    to: '$1 900$2$3',
  },
  {
    step: 'D1',
    killer: '6d-catch-up',
    mistake: 'leaves no room for long keys',
    from: 'MESSAGE = 20',
    to: 'MESSAGE = 30',
  },
  {
    step: 'D2',
    killer: '6d-catch-up',
    mistake: 'never splits a batch',
    from: 'sendWrites(env, target, batch)',
    to: "if (batch.length > 0) env.net.send(target, { kind: 'writes', writes: batch })",
  },
]);
