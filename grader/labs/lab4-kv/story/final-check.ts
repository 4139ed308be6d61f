import type { NodeId } from '#harness';
import type { Operation } from '../../../../labs/lab4-kv/types.ts';
import { endsWithBareMajority, keepBareMajority } from '../../../kit/bare-majority.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { askUntilAnswered, checkStore, endFaults, putUntilAnswered } from './check-store.ts';
import type { KvStory } from './kv-story.ts';
import { deliverLateRequests, varyLeader, varyRecovery } from './setup.ts';

const NEW_KEY = 'final';
const readNewKey = (): Operation => ({ op: 'get', key: NEW_KEY });

const sortLeaderFirst = (story: KvStory, servers: readonly NodeId[]): readonly NodeId[] =>
  servers.toSorted((a, b) => Number(story.isLeader(b)) - Number(story.isLeader(a)));

async function checkBareMajority(story: KvStory): Promise<void> {
  const { core, end } = keepBareMajority(story, [story.serverIds]);
  const listServers = (): readonly NodeId[] => sortLeaderFirst(story, core);
  await story.waitForLeader({ among: core });
  // Read before writing, because a write could unblock a stuck read and hide the bug.
  await askUntilAnswered(story, listServers, readNewKey);
  await putUntilAnswered(story, listServers, NEW_KEY);
  await story.waitForTraffic();
  end();
}

/** Runs the final check of a Lab 4 scenario. Tests only the features that its step requires. */
export async function runFinalCheck(story: KvStory, scenario: Scenario): Promise<void> {
  if (story.serverIds.length === 0) return;
  const [step] = scenario.steps; // Any further steps in this list only add rules.
  const listServers = (): readonly NodeId[] => sortLeaderFirst(story, story.serversUp());
  if (endsWithBareMajority(story, scenario)) await checkBareMajority(story);
  await endFaults(story);
  const registrations = [...story.pendingRegistrations.keys()];
  await story.waitForLeader();
  // Before step C2, a server that restores a snapshot may lose its sessions.
  if (step < 'C2') await deliverLateRequests(story);
  const group = { servers: listServers(), key: NEW_KEY, hasSnapshots: step >= 'C1' };
  await varyLeader(story, group, await varyRecovery(story, group));
  await deliverLateRequests(story);
  await checkStore(story, {
    keys: story.usedKeys,
    newKey: NEW_KEY,
    listServers,
    hasClerks: step >= 'B1',
    hasSessions: step >= 'B3',
  });
  if (step >= 'D2' && story.hasReadIndex)
    for (const id of story.followers()) await askUntilAnswered(story, () => [id], readNewKey);
  await story.waitForRegistrations(registrations);
}
