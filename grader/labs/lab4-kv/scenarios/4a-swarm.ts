import type { NodeId } from '#harness';
import {
  defineScenario,
  drawStoreKeys,
  isolateLeaders,
  OperationDice,
  strikeStore,
} from '#kit/lab4';
import { followRun } from '#kit/wide';

const FAULT_DURATION = 1500;

export default defineScenario({
  steps: ['A3'],
  points: 2,
  title: 'every server replies with the result of the request that it received.',
  note: '18-replicated-kv#when-the-leader-changes',
  shape: 'swarm',
  seeds: 8,
  witnesses: { changed: 'the leader changed while clients were sending requests' },
  async run(story) {
    const { dice } = story;
    const servers = story.startServers(3);
    story.startClients(['c1', 'c2', 'c3']);
    const first = await story.waitForLeader();
    const until = story.now() + FAULT_DURATION;
    // The network doesn't duplicate messages here: without sessions, a duplicate would be executed.
    void isolateLeaders(story, until);
    if (dice.chance(0.5)) strikeStore(story, followRun(story, { for: FAULT_DURATION }), []);
    const operations = new OperationDice(story, drawStoreKeys(dice, 3));
    const leaders = new Set<NodeId>();
    const ask = async (client: NodeId): Promise<void> => {
      const leader = story.leader();
      if (leader !== undefined) story.witness('changed', leaders.add(leader).size > 1);
      const server = dice.pick([leader ?? first ?? 'n1', ...leaders, dice.pick(servers)]);
      const operation = operations.draw();
      operations.noteOutcome(operation, await story.ask(client, server, operation, 2500));
    };
    const askWhile = async (isBusy: () => boolean): Promise<void> => {
      for (; isBusy(); await story.sleep(dice.between(0, 40))) void ask(dice.pick(story.clientIds));
    };
    await askWhile(() => story.now() < until);
    const [only] = leaders;
    if (only && leaders.size === 1) {
      // The partitions were too short for this Raft to elect a new leader, so add a longer one.
      story.nemesis.partition([only], story.otherServers(only));
      await askWhile(() => leaders.size === 1 && story.now() < until + 4000);
    }
  },
});
