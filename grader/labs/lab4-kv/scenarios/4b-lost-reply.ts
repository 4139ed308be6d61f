import {
  defineScenario,
  matchClientReplies,
  matchClientRequests,
  pickOperation,
  useSessionsAlone,
  varyClusterSize,
} from '#kit/lab4';
import { repeatInBatches } from '#kit/wide';

/** Together with c1 and c2, these clerks have as many sessions as a server must keep. */
const CLERKS = 18;

const CASES = {
  gap: { seeds: [2], every: 2, name: "the clerk's sequence numbers have a gap" },
  manySessions: { seeds: [7], every: 10, name: 'other clerks open sessions before the retry' },
};

export default defineScenario({
  steps: ['B3'],
  points: 4,
  title: 'an operation whose reply was lost takes effect once.',
  note: '18-replicated-kv#duplicates-in-the-log',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  cases: CASES,
  witnesses: { lost: 'the reply to an executed operation was lost' },
  async run(story) {
    await useSessionsAlone(story);
    story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    await story.waitForLeader();
    await story.append('c1');
    if (story.isCase(CASES.gap)) {
      // No server sees this call, so c1's sequence numbers have a gap.
      const lostRequests = story.nemesis.drop(matchClientRequests({ from: 'c1' }));
      await story.put('c1', { within: 200 });
      lostRequests.lift();
    }
    if (story.isCase(CASES.manySessions)) {
      // This session is newer than c1's, but will be the least recently used one.
      story.startClients(['c4']);
      await story.put('c4');
    }
    await story.put('c2', {}, '');
    const loss = story.nemesis.drop(
      matchClientReplies({ to: 'c1', where: ({ status }) => status === 'ok' }),
    );
    const repeated = story.call('c1', pickOperation(story, ''));
    await story.waitForProgress(() => loss.count > 0);
    story.witness('lost', loss.count > 0);
    await story.append('c2');
    if (story.isCase(CASES.manySessions)) {
      // c1's session must survive other clerks' calls, and a request without a session.
      story.startClients(['c3'], CLERKS);
      await repeatInBatches(CLERKS, 3, (clerk) => story.get('c3', { clerk }));
      await story.askGet('c2', story.leader() ?? 'n1');
    }
    loss.lift();
    await repeated;
  },
});
