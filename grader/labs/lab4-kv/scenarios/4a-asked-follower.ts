import { waitForApply } from '#kit/lab3';
import { defineScenario, pickOperation } from '#kit/lab4';

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 2,
  title: 'a follower rejects a request or forwards it at most once, and no read is stale.',
  note: '18-replicated-kv#when-the-leader-changes',
  shape: 'story',
  witnesses: { asked: 'a write was confirmed right after a follower had received a read' },
  async run(story) {
    const { nemesis } = story;
    story.allowSlowReplies();
    story.startServers(3);
    story.startClients(['c1', 'c2', 'c3']);
    if (!(await story.makeLeader('n1'))) return;
    await story.askPut('c1', 'n1');
    // Once n2 has applied an entry, it knows who the leader is.
    await waitForApply(story, 1, ['n2']);
    const answers = { from: 'n1', to: 'n2', kind: 'rpc-reply', method: 'ClientRequest' } as const;
    const slow = nemesis.delay({ ...answers, times: 1 }, 300);
    const first = story.askGet('c1', 'n2');
    await story.waitForRequests(30);
    const newer = story.nextValue();
    const written = await story.ask('c2', 'n1', { op: 'put', key: 'x', value: newer });
    story.witness('asked', written?.status === 'ok');
    await Promise.all([first, story.askGet('c3', 'n2')]);
    slow.lift();
    nemesis.drop({ ...answers, times: 1 });
    await story.ask('c1', 'n2', pickOperation(story, newer), 3000);
  },
});
