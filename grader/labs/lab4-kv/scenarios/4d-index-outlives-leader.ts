import { matchRequests } from '#kit/lab3';
import { defineScenario, restartRunning } from '#kit/lab4';

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a follower replies to a read even if no later leader commits its read index.',
  note: '18-replicated-kv#follower-reads',
  shape: 'story',
  seeds: 3,
  witnesses: { behind: 'a follower received a read before it had applied a confirmed write' },
  async run(story) {
    story.allowSlowReplies();
    story.startReadIndexServers(story.vary('cluster size', [3, 5, 4]));
    story.startClients(['c1']);
    if (!(await story.makeLeader('n1'))) return;
    const unaware = story.nemesis.drop(matchRequests('AppendEntries', { to: 'n2' }));
    await story.askPut('c1', 'n1');
    story.witness('behind', story.lastApplied('n2') < story.lastApplied('n1'));
    const read = story.askGet('c1', 'n2', 4000);
    await story.waitForRequests(100);
    // Only n2 still knows that the write is committed, and no client writes.
    await restartRunning(story, 'n2');
    unaware.lift();
    await read;
  },
});
