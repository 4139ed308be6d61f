import { generateStorm } from '#harness';
import {
  drawBadNetwork,
  crashWhenBusy,
  createCallDrawer,
  defineScenario,
  harassCalls,
  startTraffic,
  widenWorkload,
} from '#kit/lab1';

const BUSY = 2000;

export default defineScenario({
  steps: ['C3'],
  points: 4,
  title: 'calls take effect exactly once, even if the server keeps crashing.',
  note: '05-exactly-once#one-save',
  shape: 'swarm',
  seeds: 12,
  witnesses: {
    lives: 'the bank restarted four times',
    torn: 'the bank crashed during a save',
    answered: 'a call that was pending when the bank crashed was answered after the restart',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const nodes = ['c1', 'c2'];
    story.on('start', ({ node, life }) => story.witness('lives', node === 'bank' && life === 5));
    story.on('torn', () => story.witness('torn'));
    let interrupted: readonly string[] = [];
    story.on('crash', ({ node }) => {
      if (node === 'bank') interrupted = [...story.openCalls];
    });
    story.on('send', ({ node, to, message }) => {
      const memo = node === 'bank' ? (story.memoOf(message, node, to) ?? '') : '';
      story.witness('answered', interrupted.includes(memo) && story.openCalls.has(memo));
    });
    story.addBank({ think: dice.integer(0, 40) });
    story.addClients(nodes, 2);
    nemesis.setDials(drawBadNetwork(dice));
    await story.untilStarted();
    story.scheduleFromNow(generateStorm(story.seed, { victims: ['bank'], until: BUSY }));
    for (let i = 0; i < 4; i++) crashWhenBusy(story, 'bank');
    const drawCall = createCallDrawer(story, { payments: true });
    const traffic = { nodes, clients: 2, open: 6, gap: 500, calls: 24, drawCall };
    // If nodes restart slowly, use a longer timeout so that some calls outlast the faults.
    const patience = story.startsSlowly && { within: () => 120_000 };
    const workload = widenWorkload(story, { ...traffic, ...patience, busy: BUSY });
    startTraffic(story, workload);
    await harassCalls(story, workload.busy, { crashing: ['bank', ...nodes] }).waitForResults();
    nemesis.stop();
    await story.sleep(500);
  },
});
