import type { NodeId } from '#harness';
import { defineScenario, type KvStory } from '#kit/lab4';

export default defineScenario({
  steps: ['B1'],
  points: 3,
  title: 'a clerk finds the new leader and keeps using it.',
  note: '18-replicated-kv#retries',
  shape: 'story',
  extraRules: ['answers-soon'],
  witnesses: { another: 'a different server took over after the leader crashed' },
  async run(story) {
    story.startServers(5);
    story.startClients(['c1']);
    const first = await story.waitForLeader();
    if (first === undefined) return;
    // The first append returns the empty string, which the clerk must pass on unchanged.
    await story.put('c1', {}, '');
    for (let i = 0; i < 3; i++) await story.append('c1');
    const second = await readWhileDeposed(story, first);
    if (second === undefined) return;
    await story.append('c1');
    story.crash(second);
    for (let i = 0; i < 16; i++) await story.append('c1');
    story.witness('another', story.leader() !== second && story.leader() !== undefined);
  },
});

/**
 * Has a clerk read from a deposed leader, which replies `unknown` once it learns of the new term.
 * The clerk must then try a different server. Returns the new leader.
 */
async function readWhileDeposed(story: KvStory, old: NodeId): Promise<NodeId | undefined> {
  const others = story.otherServers(old);
  const cut = story.nemesis.partition([old], others);
  const next = await story.waitForLeader({ among: others, above: story.leaderTerm() });
  // Use a read, because before step B3 a retried write may be executed twice.
  const read = story.get('c1');
  await story.sleep(20);
  cut.end();
  await read;
  return next;
}
