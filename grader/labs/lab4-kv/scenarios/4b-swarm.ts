import { generateSwarm } from '#harness';
import {
  copyStoreMessages,
  defineScenario,
  drawStoreKeys,
  isolateLeaders,
  OperationDice,
  runRounds,
  runWideClerks,
  strikeStore,
  watchAnswers,
} from '#kit/lab4';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 2500;

export default defineScenario({
  steps: ['B4'],
  points: 6,
  title: 'operations are linearizable under random faults.',
  note: '17-consistency#linearizability',
  shape: 'swarm',
  witnesses: { answered: 'thirty calls were answered', unknown: 'a call returned unknown' },
  async run(story) {
    const { dice, nemesis } = story;
    const isDone = watchAnswers(story);
    story.on('return', ({ method, value }) => {
      story.witness('answered', isDone());
      story.witness('unknown', method === 'call' && (value as { status: string }).status !== 'ok');
    });
    const servers = story.startServers(dice.pick([3, 3, 5]));
    story.startClients(['c1', 'c2', 'c3'], 2);
    // Lose just enough messages to cause retries. Calls that never succeed reveal no bugs.
    nemesis.setDials({
      loss: dice.pick([0, 0.02, 0.08]),
      duplication: dice.between(0, 0.2),
      latency: { kind: 'uniform', min: 0.5, max: dice.between(2, 8) },
      reorder: { part: dice.between(0, 0.1), later: { kind: 'uniform', min: 20, max: 800 } },
    });
    await runRounds(story, { length: FAULT_DURATION, isDone }, async (round) => {
      const { until } = round;
      void isolateLeaders(story, until);
      const run = followRun(story, { for: FAULT_DURATION });
      if (dice.chance(0.5)) {
        const nodes = [...servers, ...story.clientIds];
        round.schedule((seed, span) => generateSwarm(seed, { nodes, victims: servers, ...span }));
      } else strikeStore(story, run, ['c2', 'c3']);
      copyStoreMessages(run);
      await story.waitForLeader();
      await runWideClerks(story, {
        operations: new OperationDice(story, drawStoreKeys(dice, dice.integer(1, 3))),
        clerks: 2,
        gap: dice.between(4, 30),
        until,
        within: 800,
      });
    });
  },
});
