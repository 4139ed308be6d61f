import { createKeyring, defineScenario } from '#kit/lab1';

/** The number of sequential calls on each of the two links. */
const CALLS = 50;
/** Calls on the slow link that don't count toward the budget, while the client learns the RTT. */
const WARMUP_CALLS = 20;
/** The slow link's minimum round-trip time, in ms. */
const SLOW_RTT = 600;

export default defineScenario({
  steps: ['E3'],
  points: 6,
  title: 'calls need few messages and bytes, even while an attacker sends forged messages.',
  note: '04-messages-and-rpc#backoff',
  cites: 'Karn & Partridge 1987; RFC 6298',
  shape: 'story',
  extraRules: ['few-messages-and-bytes'],
  options: {
    thrift: [
      { from: 1, to: CALLS, messages: 2.2, bytes: 256 },
      { from: CALLS + WARMUP_CALLS + 1, to: 2 * CALLS, messages: 2.5, bytes: 256 },
    ],
  },
  witnesses: {
    long: 'a call took more than half a second',
    altered: 'an altered copy was delivered on both the fast and the slow link',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const keys = createKeyring(story.seed, ['bank', 'c1']);
    story.addBank({ keys: keys('bank') });
    story.addNode('c1', { clients: 1, keys: keys('c1') });
    const marked = new Set<string>();
    let copies = 0;
    story.on('send', ({ forged, node, to, message }) => {
      const memo = story.memoOf(message, node, to) ?? '';
      if (forged || node === 'bank' || !marked.delete(memo)) return;
      // Deliver a copy with a different account ahead of the original.
      const { args } = message as { readonly args: object };
      nemesis.forge(
        node,
        to,
        { ...(message as object), args: { ...args, account: 'mallory' } },
        0.1,
      );
    });
    story.on('deliver', ({ message }) => {
      const { args } = message as { readonly args?: { readonly account?: string } };
      story.witness('altered', args?.account === 'mallory' && ++copies === 2);
    });
    const makeCalls = async (): Promise<void> => {
      story.world.declareCalm();
      const altered = dice.integer(1, CALLS);
      for (let n = 1; n <= CALLS; n++) {
        const memo = story.nextMemo();
        if (n === altered) marked.add(memo);
        const began = story.now();
        await story.call('c1', 'deposit', { memo, account: 'alice', amount: dice.integer(1, 9) });
        story.witness('long', story.now() - began > 500);
        await story.sleep(dice.between(0, 50));
      }
    };

    story.note(`${CALLS} calls over a fast link.`);
    await makeCalls();
    story.note(`${CALLS} calls over a link with a round trip of ${SLOW_RTT} ms.`);
    const jitter = dice.between(0, 15);
    nemesis.setDials({
      latency: { kind: 'uniform', min: SLOW_RTT / 2, max: SLOW_RTT / 2 + jitter },
    });
    await makeCalls();
  },
});
