import { generateStorm } from '#harness';
import {
  defineScenario,
  drawStoreKeys,
  isSnapshotSettled,
  OperationDice,
  restartFromSnapshot,
  runRounds,
  runWideClerks,
  watchCopies,
} from '#kit/lab4';

const FAULT_DURATION = 2000;

export default defineScenario({
  steps: ['C3'],
  points: 1,
  title: 'no write is lost, even if servers keep crashing.',
  note: '18-replicated-kv#log-compaction',
  shape: 'swarm',
  witnesses: { restored: 'a server restarted from a snapshot' },
  async run(story) {
    const { dice } = story;
    const servers = story.startServers(3);
    story.startClients(['c1', 'c2', 'c3'], 2);
    story.on('probe', ({ name, at }) => {
      if (name === 'restore' && at > 0) story.witness('restored');
    });
    await story.waitForLeader();
    watchCopies(story);
    const operations = new OperationDice(story, drawStoreKeys(dice, 4));
    const gap = dice.between(8, 16);
    const rounds = { length: FAULT_DURATION, isDone: () => isSnapshotSettled(story) };
    await runRounds(story, rounds, ({ until, schedule }) => {
      schedule((seed, span) => generateStorm(seed, { victims: servers, ...span }));
      return runWideClerks(story, { operations, clerks: 2, gap, until, within: 10_000 });
    });
    if (!story.witnessed.has('restored')) restartFromSnapshot(story);
  },
});
