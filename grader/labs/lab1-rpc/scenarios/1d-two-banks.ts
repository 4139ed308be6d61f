import type { NodeId } from '#harness';
import { defineScenario, type BankStory } from '#kit/lab1';

async function loseFirstRequest(story: BankStory, bank: NodeId): Promise<void> {
  story.note('Another intent starts, and its first request is lost.');
  const memo = story.nextMemo();
  story.nemesis.drop({ from: 'c1', where: story.matchCalls(memo), times: 1 });
  await story.intend('c1', 'food', 'deposit', { memo, account: 'bob', amount: 10 }, bank);
  await story.outcome('c1', 'food');
}

const CASES = {
  longOutage: { seeds: [1], every: 2, name: 'one bank is down for over 30 seconds' },
};

export default defineScenario({
  steps: ['D2'],
  points: 3,
  title: 'a bank that is down delays only its own intents, and no intent is lost or altered.',
  note: '05-exactly-once#intents',
  shape: 'story',
  cases: CASES,
  witnesses: {
    down: 'a restarted client finished its intents at one bank while the other was down',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const [gone = 'bank', there = 'branch'] = dice.shuffled(['bank', 'branch']);
    story.addBank({}, gone);
    story.addBank({}, there);
    story.note('The application changes its arguments as soon as intend returns.');
    story.addNode('c1', { durable: true, reusesArgs: true });

    story.note(`${gone} is down. A client accepts intents for both banks, then crashes.`);
    const down = nemesis.crash(gone);
    const lost = nemesis.drop({ from: 'c1' });
    // Names like `toString` are valid, but trip up a client that uses a plain object as a map.
    const names = dice.shuffled(['constructor', 'toString', 'valueOf', 'rent']);
    const first = dice.integer(0, 1);
    const intents = names.map((name, i) => {
      return { name, memo: story.nextMemo(), to: i % 2 === first ? gone : there };
    });
    for (const { name, memo, to } of intents) {
      const args = { memo, account: 'alice', amount: dice.integer(1, 50) };
      await story.intend('c1', name, 'deposit', args, to);
    }
    await story.sleep(dice.between(0, 500));
    nemesis.crash('c1', { for: 100 });
    await story.sleep(101);

    story.note(`After its restart it can reach ${there}, but ${gone} is still down.`);
    lost.lift();
    story.world.declareCalm();
    const reached = intents.filter(({ to }) => to === there);
    story.dropReplies(
      reached.map(({ memo }) => memo),
      there,
    );
    const executed = () => reached.every(({ memo }) => story.isExecuted(memo, there));
    story.witness('down', await story.until(executed, 8000));
    await Promise.all(reached.map(({ name }) => story.outcome('c1', name)));
    // A long outage catches a client that gives up, or whose backoff has no upper limit.
    await story.sleep(
      story.isCase(CASES.longOutage) ? dice.between(30_000, 60_000) : dice.between(0, 3000),
    );
    down.end();
    nemesis.endAllFaults();
    await Promise.all(intents.map(({ name }) => story.outcome('c1', name)));
    await loseFirstRequest(story, there);
  },
});
