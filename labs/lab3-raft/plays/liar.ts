/** Note 21: Raft trusts its members, so one malicious server can break it. */
import type { NodeId } from '#harness';
import type { Play } from '#kit';
import type { RaftStory } from '#kit/lab3';
import type { RaftEnv } from '../types.ts';
import { definePlay, isApplied, isRequest, startProgram } from './define.ts';

// #region liar
/** Says yes to everybody, and stores nothing. */
function liar(env: RaftEnv): void {
  env.rpc.handle('RequestVote', ({ term }) => ({ term, voteGranted: true }));
  env.rpc.handle('AppendEntries', ({ term }) => ({ term, success: true }));
}
// #endregion liar

/** Waits until a server sends a heartbeat, even if there is a second leader. */
async function waitUntilLeading(story: RaftStory, id: NodeId): Promise<void> {
  const isHeartbeat = isRequest('AppendEntries', (_args, node) => node === id);
  let leads = false;
  story.world.observe((event) => void (leads ||= isHeartbeat(event)));
  await story.until(() => leads, 2000);
}

const lyingMember = definePlay({
  id: 'liar',
  step: 'B3',
  // n3 violates all of these rules. The play shows the effect on the other servers.
  ignoredRules: [
    'one-vote',
    'term-durable',
    'election-safety',
    'log-matching',
    'propose-index',
    'ack-durable',
    'consistency-check',
  ],
  opening:
    'n1 and n2 run a correct Raft, but a partition separates them. Both can reach n3, ' +
    'which has been compromised and now grants every request.',
  question:
    'One of the two correct servers leads, and has applied x1 at index 1. Now the other one ' +
    'leads, too, and has received y1. What does it do with y1?',
  choices: ['It refuses y1', 'It keeps y1 until the partition heals', 'It applies y1 at index 1'],
  correct: 'It applies y1 at index 1',
  isDecisive: isApplied('y1'),
  focus: { hide: ['save', 'durable', 'deliver', 'return', 'fault'] },
  answer:
    'It applies y1 at index 1, because n3 claims to have saved y1. Two correct servers ' +
    'now have different commands at the same index. The grader blames the second server, ' +
    'although that server followed the protocol exactly.',
  async run(story) {
    story.startServers(3, { puppets: ['n3'] });
    startProgram(story, 'n3', liar);
    story.nemesis.cut('n1', 'n2');
    const first = (await story.waitForLeader()) ?? 'n1';
    const [second = 'n2'] = story.otherServers(first);
    await story.propose(first, 'x1');
    await story.until(() => story.isApplied('x1', [first]), 1000);
    await waitUntilLeading(story, second);
    await story.propose(second, 'y1');
    await story.until(() => story.isApplied('y1', [second]), 1000);
  },
});

export const liars: readonly Play[] = [lyingMember];
