import { generateSwarm } from '#harness';
import {
  copyStoreMessages,
  CROWD,
  defineScenario,
  drawStoreKeys,
  isolateLeaders,
  isSnapshotSettled,
  OperationDice,
  restartAfterSnapshots,
  restartFromSnapshot,
  runRounds,
  runWideClerks,
  sendCrowd,
  strikeStore,
  watchCopies,
} from '#kit/lab4';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 2000;

export default defineScenario({
  steps: ['C3'],
  points: 4,
  title: 'a server that restarts from a snapshot gives the same answers as the others.',
  note: '17-consistency#linearizability',
  shape: 'swarm',
  witnesses: { restored: 'a server restored a snapshot' },
  async run(story) {
    const { dice, nemesis } = story;
    const servers = story.startServers(3);
    story.startClients(['c1', 'c2', 'c3'], 2);
    story.on('probe', ({ name }) => {
      if (name === 'restore') story.witness('restored');
    });
    nemesis.setDials({
      loss: dice.pick([0, 0.02]),
      duplication: dice.between(0, 0.1),
      latency: { kind: 'uniform', min: 0.5, max: dice.between(1, 4) },
      reorder: { part: dice.between(0, 0.05), later: { kind: 'uniform', min: 20, max: 800 } },
    });
    await story.waitForLeader();
    watchCopies(story);
    const clients = story.clientIds;
    const rounds = { length: FAULT_DURATION, isDone: () => isSnapshotSettled(story) };
    await runRounds(story, rounds, ({ until, schedule }) => {
      const run = followRun(story, { for: until - story.now() });
      const choice = dice.uniform();
      const nodes = [...servers, ...clients];
      if (choice < 0.4) void isolateLeaders(story, until);
      else if (choice < 0.7) strikeStore(story, run, ['c2', 'c3']);
      else schedule((seed, span) => generateSwarm(seed, { nodes, victims: servers, ...span }));
      restartAfterSnapshots(run, servers, { chance: 0.1, max: 1 });
      copyStoreMessages(run);
      const operations = new OperationDice(story, drawStoreKeys(dice, dice.integer(1, 5)));
      const calls = runWideClerks(story, {
        operations,
        clients,
        clerks: 2,
        gap: 14,
        until,
        within: 1500,
      });
      if (!story.clientIds.includes('c4') && dice.chance(0.5)) {
        // These extra clerks can make the servers evict some or all of the active sessions.
        const clerks = dice.integer(14, CROWD);
        story.startClients(['c4'], clerks);
        const send = (): void => void sendCrowd(story, 'c4', { clerks, within: 1500 });
        run.after(dice.between(0, 1200), send);
      }
      return calls;
    });
    if (!story.witnessed.has('restored')) restartFromSnapshot(story);
  },
});
