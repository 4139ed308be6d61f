import { defineScenario, runTraffic } from '#kit/lab4';

const FAULT_DURATION = 2500;

export default defineScenario({
  steps: ['B4'],
  points: 3,
  title: 'clients on both sides of a partition see a single history.',
  note: '17-consistency#linearizability',
  shape: 'swarm',
  witnesses: { both: 'both the old and the new leader received requests during a partition' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(5);
    story.startClients(['c1', 'c2', 'c3']);
    const asked = new Map<string, number>();
    story.on('deliver', ({ node, at, message }) => {
      const { kind, method } = message as { kind?: string; method?: string };
      if (kind === 'rpc' && method === 'ClientRequest') asked.set(node, at);
    });
    void runTraffic(story, { gap: dice.between(10, 30), until: FAULT_DURATION, within: 1500 });
    while (story.now() < FAULT_DURATION - 500) {
      const leader = await story.waitForLeader();
      if (leader === undefined) break;
      // The leader's side of the partition has one other server and one client.
      const others = dice.shuffled(story.otherServers(leader));
      const clients = dice.shuffled(story.clientIds);
      const minority = [leader, ...others.slice(0, 1), ...clients.slice(0, 1)];
      const majority = [...others.slice(1), ...clients.slice(1)];
      const cut = nemesis.partition(minority, majority);
      const since = story.now();
      const next = await story.waitForLeader({ among: others.slice(1), above: story.leaderTerm() });
      await story.sleep(dice.between(50, 250));
      if (next !== undefined) {
        // Bypass the clerks, whose timeout for a single request may outlast the partition.
        await story.askPut(majority.at(-1) ?? '', next, 100);
        await story.askGet(minority.at(-1) ?? '', leader, 100);
      }
      const wasAsked = (id: string): boolean => (asked.get(id) ?? 0) > since;
      story.witness('both', next !== undefined && wasAsked(next) && wasAsked(leader));
      cut.end();
      await story.sleep(dice.between(50, 300));
    }
  },
});
