import { lastIndexOnDisk, matchReplies } from '#kit/lab3';
import { defineScenario, pickOperation } from '#kit/lab4';

export default defineScenario({
  steps: ['B3'],
  points: 5,
  title: 'a request that is in the log twice is executed once.',
  note: '18-replicated-kv#duplicates-in-the-log',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  witnesses: { both: 'a leader crashed when a request was in every log, but not yet committed' },
  async run(story) {
    const { nemesis } = story;
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    await story.append('c1');
    const current = story.nextValue();
    await story.put('c2', {}, current);
    const before = lastIndexOnDisk(story, 'n1');
    // The entry reaches every log, but n1 gets no acknowledgments and can't commit it.
    nemesis.drop(matchReplies('AppendEntries', { to: 'n1' }));
    const repeated = story.call('c1', pickOperation(story, current));
    const isCopied = (): boolean => ['n2', 'n3'].every((id) => lastIndexOnDisk(story, id) > before);
    story.witness('both', await story.waitForProgress(isCopied));
    story.crash('n1');
    await repeated;
    await story.append('c2');
  },
});
