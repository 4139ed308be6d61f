import { testAnswers } from './shared-tests.ts';

testAnswers('lab1', [
  { step: 'A1', mistake: 'reads a malformed datagram', from: '!isMessage(message) || ', to: '' },
  {
    step: 'A1',
    mistake: 'repeats its IDs after a restart',
    from: /(export function createClient[^]*)env\.random\(\)/,
    to: 'let clients = 0; $1clients++',
  },
  {
    step: 'A2',
    mistake: 'caps the deadline',
    from: 'options?.within ?? DEADLINE',
    to: 'Math.min($&, DEADLINE)',
  },
  { step: 'B2', mistake: 'refuses nothing', from: '!service.offers(method)', to: 'false' },
  {
    step: 'B3',
    mistake: 'awaits before saving',
    from: 'env.disk.save(',
    to: 'await env.sleep(1); $&',
  },
  {
    step: 'C1',
    mistake: 'finds an inherited result',
    from: 'findOwn(loadMemory(), id)',
    to: 'loadMemory()[id]',
  },
  { step: 'C2', mistake: 'lowers the watermark', from: 'Math.max(record.watermark, ', to: '(' },
  { step: 'C2', mistake: 'throws on a foreign ID', from: '.exec(id) ?? []', to: '.exec(id)' },
  { step: 'D1', mistake: 'accepts an intent twice', from: 'findOwn(intents, name)', to: 'false' },
  {
    step: 'D1',
    mistake: 'finds an inherited intent',
    from: 'findOwn(intents, name)',
    to: 'intents[name]',
  },
  {
    step: 'D1',
    mistake: 'answers only one waiter',
    from: 'return outcome;',
    to: 'this.outcomes.set(name, deferred().promise); $&',
  },
  {
    step: 'D1',
    mistake: 'shares the arguments',
    from: 'to, method, args: { ...args }',
    to: 'to, method, args',
  },
  {
    step: 'D1',
    mistake: 'gives up',
    from: 'this.pending.has(id)',
    to: '$& && this.env.now() < 10_000',
  },
  {
    step: 'D1',
    mistake: 'sends only the oldest intent',
    from: 'this.env.net.send(',
    to: '[...this.pending.keys()][0] === id && $&',
  },
  { step: 'D1', mistake: 'retries after the reply', from: 'this.pending.delete(id);', to: '' },
  {
    step: 'D3',
    mistake: 'loses a refusal',
    from: 'this.update(',
    to: "if (result.status === 'ok') $&",
  },
  {
    step: 'D3',
    mistake: 'restarts a finished intent',
    from: 'findOwn(intents, name)',
    to: '$&?.number',
  },
  {
    step: 'D4',
    mistake: 'retries a forgotten intent forever',
    from: 'this.discard(call.name);',
    to: '{ $& this.pending.set(id, call); } else if (!intent) this.pending.set(id, call);',
  },
  {
    step: 'E1',
    mistake: 'leaves the method unsealed',
    from: /canonical\(message\)/g,
    to: 'canonical({ ...message, method: 0 })',
  },
  { step: 'E1', mistake: 'unseals a malformed datagram', from: ' || !isMessage(datagram)', to: '' },
]);
