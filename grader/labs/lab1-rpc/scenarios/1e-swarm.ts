import {
  createKeyring,
  defineScenario,
  drawBadNetwork,
  harassCalls,
  JUNK,
  startTraffic,
  widenWorkload,
} from '#kit/lab1';
import { drawValue, followRun } from '#kit/wide';

const NODES = ['c1', 'c2'];

export default defineScenario({
  steps: ['E2'],
  points: 2,
  title: 'sealed calls survive network faults, restarts and malformed messages.',
  note: '05-exactly-once#middleman',
  shape: 'swarm',
  seeds: 8,
  witnesses: { restart: 'a node restarted' },
  async run(story) {
    const { nemesis, dice } = story;
    story.on('start', ({ life }) => story.witness('restart', life > 1));
    const keys = createKeyring(story.seed, ['bank', ...NODES]);
    story.addBank({ keys: keys('bank'), think: dice.integer(0, 20) });
    // The clients are banks too, so they would execute a request that is reflected back to them.
    for (const node of NODES) story.addBank({ clients: 2, keys: keys(node) }, node);
    nemesis.setDials(drawBadNetwork(dice));
    await story.untilStarted();
    followRun(story).on('send', ({ forged, node, to, message }) => {
      if (forged || !dice.chance(0.3)) return;
      const extra = drawValue(dice);
      // The first two names catch a program that looks up the sender's key in a plain object and
      // gets an inherited property instead of undefined.
      const stranger = dice.pick(['constructor', '__proto__', 'mallory']);
      if (dice.chance(0.3)) nemesis.forge(stranger, to, message);
      else if (dice.chance(0.2)) nemesis.forge(to, node, message);
      else
        nemesis.forge(
          node,
          to,
          dice.chance(0.5) ? (dice.shuffled(JUNK)[0] ?? null) : { ...(message as object), extra },
        );
    });
    const traffic = { nodes: NODES, clients: 2, open: 4, gap: 500, calls: 20 };
    const workload = widenWorkload(story, { ...traffic, busy: 2500 });
    startTraffic(story, workload);
    await harassCalls(story, workload.busy, { crashing: ['bank', ...NODES] }).waitForResults();
    nemesis.stop();
    await story.sleep(500);
  },
});
