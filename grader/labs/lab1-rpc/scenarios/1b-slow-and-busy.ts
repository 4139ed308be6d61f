import { defineScenario, MAX_OPEN, varyConditions } from '#kit/lab1';

/** With 16 calls each, six clients come close to the limit of 100 pending calls per server. */
const NODES = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6'];

export default defineScenario({
  steps: ['B4'],
  points: 0,
  title: 'many calls are answered in time, even if the network and the bank are slow.',
  note: '04-messages-and-rpc#timeouts',
  shape: 'story',
  extraRules: ['ends-by-deadline', 'keeps-trying', 'quiet-after-end'],
  witnesses: { full: `each client had ${MAX_OPEN} pending calls when a partition healed` },
  async run(story) {
    const { nemesis, dice, world } = story;
    const { link, think } = varyConditions(story);
    const nodes = NODES.slice(0, story.vary('clients', [1, NODES.length, 2]));
    story.addBank({ think });
    story.addBank({}, 'branch');
    story.addClients(nodes);
    const makeCalls = (within: number) =>
      Promise.all(
        nodes.flatMap((node) =>
          Array.from({ length: MAX_OPEN - 1 }, () => story.deposit(node, 1, { within })),
        ),
      );
    if (dice.chance(0.5)) await Promise.all(nodes.map((node) => story.balance(node)));

    story.note('The branch goes down for good, and the bank is cut off. Clients call both.');
    const outage = dice.between(100, 8000);
    nemesis.crash('branch');
    const cut = nemesis.isolate('bank');
    for (const node of nodes) void story.deposit(node, 1, { to: 'branch', within: outage + 6000 });
    const calls = makeCalls(outage + 5000);
    await story.sleep(outage);
    story.witness('full', story.openCalls.size === MAX_OPEN * nodes.length);

    story.note(`The partition heals. The bank works on each call for ${think} ms.`);
    cut.end();
    world.setDials(link);
    world.declareCalm();
    await calls;
    await makeCalls(5000);
    await story.waitForCalls();
  },
});
