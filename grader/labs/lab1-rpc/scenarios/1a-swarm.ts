import { generateSwarm } from '#harness';
import {
  drawBadNetwork,
  defineScenario,
  harassCalls,
  JUNK,
  startTraffic,
  widenWorkload,
} from '#kit/lab1';

const BUSY = 3000;

export default defineScenario({
  steps: ['A5'],
  points: 4,
  title: 'on an unreliable network, a call ends with its reply or at its deadline.',
  note: '04-messages-and-rpc#every-call-ends',
  shape: 'swarm',
  extraRules: ['ends-by-deadline'],
  options: { roughDeadlines: true },
  witnesses: { late: 'a reply arrived after its call had ended' },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = ['c1'];
    story.on('deliver', ({ node, from, message }) => {
      const memo = node === 'bank' ? undefined : story.memoOf(message, from, node);
      story.witness('late', memo !== undefined && !story.openCalls.has(memo));
    });
    story.addGivenBank({ think: dice.integer(0, 40) });
    story.addClients(nodes, 2);
    nemesis.setDials(drawBadNetwork(dice));
    await story.untilStarted();
    const kinds = ['one-way', 'isolate', 'halves'] as const;
    story.scheduleFromNow(
      generateSwarm(story.seed, { nodes: ['bank', ...nodes], until: BUSY, kinds }),
    );
    const deadlines = [0, 2, 60, 60, 600, 600, 2500, 2500, 5000, 5000];
    const workload = widenWorkload(story, {
      busy: BUSY,
      nodes,
      clients: 2,
      open: 8,
      gap: dice.between(200, 1000),
      calls: 42,
      within: () => dice.pick(deadlines) * dice.between(0.5, 1),
    });
    startTraffic(story, workload);
    const faults = harassCalls(story, workload.busy, { crashing: nodes, surviving: ['bank'] });
    const busy = faults.waitForResults();
    // The bank has no such method, so it refuses every request for this call.
    const args = { account: 'alice', amount: dice.integer(1, 30) };
    void story.call('c1', 'closeAccount' as 'deposit', args, { within: 2 * BUSY });
    for (let i = 0; i < 6; i++) {
      await story.sleep(dice.between(0, BUSY / 3));
      if (dice.chance(0.5)) nemesis.forge('bank', dice.pick(nodes), dice.pick(JUNK));
      else nemesis.forge(dice.pick(nodes), 'bank', dice.pick(JUNK));
    }
    await busy;
    nemesis.stop();
    await story.sleep(1000);
  },
});
