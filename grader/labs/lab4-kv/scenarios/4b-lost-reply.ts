import {
  defineScenario,
  matchClientReplies,
  pickOperation,
  useSessionsAlone,
  varyClusterSize,
} from '#kit/lab4';

export default defineScenario({
  steps: ['B3'],
  points: 4,
  title: 'an operation whose reply was lost takes effect once.',
  note: '18-replicated-kv#duplicates-in-the-log',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  witnesses: { lost: 'the reply to an executed operation was lost' },
  async run(story) {
    await useSessionsAlone(story);
    story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    await story.waitForLeader();
    await story.append('c1');
    await story.put('c2', {}, '');
    const loss = story.nemesis.drop(
      matchClientReplies({ to: 'c1', where: ({ status }) => status === 'ok' }),
    );
    const repeated = story.call('c1', pickOperation(story, ''));
    await story.waitForProgress(() => loss.count > 0);
    story.witness('lost', loss.count > 0);
    await story.append('c2');
    loss.lift();
    await repeated;
  },
});
