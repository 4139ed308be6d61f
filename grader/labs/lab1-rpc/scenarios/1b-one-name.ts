import { defineScenario } from '#kit/lab1';

const CLIENTS = 2;

export default defineScenario({
  steps: ['B1'],
  points: 2,
  title: 'all requests for a call carry the same ID, and no other call uses it.',
  note: '05-exactly-once#name-the-call',
  cites: 'Birrell & Nelson 1984, §3.1',
  shape: 'story',
  witnesses: {
    again: 'every call was retried',
    lives: 'a client made calls before and after a restart',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = ['c1', 'c2'];
    const requests = new Map<string, number>();
    story.on('send', ({ node, to, message }) => {
      const memo = node === 'bank' ? undefined : story.memoOf(message, node, to);
      if (memo !== undefined) requests.set(memo, (requests.get(memo) ?? 0) + 1);
    });
    story.addBank({ think: dice.integer(0, 20) });
    story.addClients(nodes, CLIENTS);

    for (const life of [1, 2]) {
      story.note(`Two clients on each of two nodes make identical calls (round ${life}).`);
      story.world.declareCalm();
      const calls = nodes.flatMap((node) =>
        Array.from({ length: 2 * CLIENTS }, (_, i) => {
          const memo = story.nextMemo();
          nemesis.drop({ from: node, where: story.matchCalls(memo), times: 1 });
          const args = { memo, account: 'alice', amount: 10 };
          return story.call(node, 'deposit', args, { client: i % CLIENTS });
        }),
      );
      await Promise.all(calls);
      story.witness('lives', life === 2);
      for (const node of nodes) nemesis.crash(node, { for: 50 });
      await story.sleep(dice.between(60, 200));
    }
    story.witness('again', Math.min(...requests.values()) >= 2);
  },
});
