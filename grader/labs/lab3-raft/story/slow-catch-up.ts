import { SLOW_NETWORK } from '../../../kit/bad-network.ts';
import { beginSlowCalm } from '../../../kit/wide/index.ts';
import { reachAgreement } from './agreement.ts';
import { proposeSequentially } from './propose-sequentially.ts';
import type { RaftStory } from './raft-story.ts';

/**
 * Makes a follower in a three-server cluster miss `missed` commands and a leader change. It must
 * then catch up on the slowest allowed network, where a round trip exceeds the heartbeat interval.
 */
export async function catchUpSlowly(story: RaftStory, missed: number): Promise<void> {
  const { dice, nemesis } = story;
  nemesis.endAllFaults();
  const leader = (await reachAgreement(story))?.leader;
  if (leader === undefined) return;
  const [node = '', next = ''] = dice.shuffled(story.otherServers(leader));
  // Slow its clock so that it doesn't start an election, which could drag on in a slow network.
  nemesis.beginFault({ kind: 'skew', node, rate: 0.1 });
  await story.sleep(100);
  story.note(`${node} is cut off, and misses ${missed} commands.`);
  nemesis.isolate(node);
  for (let i = 0; i < missed; i++) await reachAgreement(story, 2);
  await story.makeLeader(next);
  story.note(`${node} is back. From now on, a round trip takes almost 100 ms.`);
  beginSlowCalm(story, SLOW_NETWORK);
  await story.sleep(600);
  await proposeSequentially(story, 2);
}
