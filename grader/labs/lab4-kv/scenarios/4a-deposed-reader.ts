import { lastIndexOnDisk } from '#kit/lab3';
import { defineScenario } from '#kit/lab4';

export default defineScenario({
  steps: ['A2'],
  points: 3,
  title: 'a deposed leader does not answer a read with stale data.',
  note: '17-consistency#stale-reads',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  witnesses: { asked: 'the deposed leader received a read after a newer write was confirmed' },
  async run(story) {
    const { nemesis } = story;
    story.allowSlowReplies();
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    const old = await story.waitForLeader();
    if (old === undefined) return;
    await story.askPut('c1', old);
    const term = story.leaderTerm();
    const others = story.otherServers(old);
    // Delay the acknowledgments, so that the leader commits its write shortly before it is deposed.
    // A recent commit doesn't prove that a server is still the leader.
    const acknowledgments = { from: others, to: old, kind: 'rpc-reply' } as const;
    nemesis.delay({ ...acknowledgments, method: 'AppendEntries' }, 200);
    const before = lastIndexOnDisk(story, old);
    const second = story.askPut('c1', old);
    // The write may wait for the next heartbeat. If it were overwritten, the server would need A3.
    await story.waitForProgress(() => others.every((id) => lastIndexOnDisk(story, id) > before));
    const cuts = [
      nemesis.drop({ from: old, to: others }),
      nemesis.drop({ from: others, to: old, kind: 'rpc' }),
    ];
    await second;
    const next = await story.waitForLeader({ among: others, above: term });
    if (next === undefined) return;
    const written = await story.askPut('c2', next);
    story.witness('asked', written?.status === 'ok');
    // A compare-and-set that fails is effectively a read, so it must not be stale either.
    const other = { op: 'cas', key: 'x', expected: 'other', value: story.nextValue() } as const;
    await Promise.all([story.askGet('c1', old), story.ask('c1', old, other)]);
    for (const cut of cuts) cut.lift();
  },
});
