/** Helpers and rule lists for the scenarios of part E. */
import type { DatagramFilter, Millis, NodeId } from '#harness';
import type { Application } from '../../../../labs/lab3-raft/node.ts';
import type { Proposed } from '../../../../labs/lab3-raft/types.ts';
import { isConfiguration } from '../rules/facts/configurations.ts';
import type { RaftStory } from './raft-story.ts';
import { APPLY_TIMEOUT } from './waits.ts';
import { matchRequests } from './wire.ts';

/** Long enough for `changeServersTo` to commit an entry and then make five changes. */
export const CHANGES_TIMEOUT: Millis = 6 * APPLY_TIMEOUT;

/** Asks `from` to transfer leadership to `to`, without waiting for the result. */
export function transferLeadership({ world }: RaftStory, from: NodeId, to: NodeId): void {
  void world.invoke(from, 'transferLeadership' satisfies keyof Application, to);
}

/** Matches the AppendEntries requests that carry a configuration entry. */
export const matchConfigurations = (which: Pick<DatagramFilter, 'from' | 'to'>): DatagramFilter =>
  matchRequests('AppendEntries', {
    ...which,
    where: ({ entries }) => entries.some(({ command }) => isConfiguration(command)),
  });

export const RULES_OF_PRE_VOTES: readonly string[] = [
  'pre-vote-first',
  'pre-vote-up-to-date',
  'refuses-while-led',
  'pre-vote-changes-nothing',
];

export const RULES_OF_MEMBERSHIP: readonly string[] = [
  'one-change-at-a-time',
  'own-term-first',
  'leaves-when-removed',
  'snapshot-servers',
  'accepts-permitted-change',
  'members-keep-up',
];

/**
 * Retries a membership change until the server accepts it, or returns undefined on timeout. A
 * leader may refuse at first, for example while a new server catches up.
 */
export async function requestChange(
  story: RaftStory,
  at: NodeId,
  servers: readonly NodeId[],
  within: Millis = 1000,
): Promise<Proposed | undefined> {
  for (const end = story.now() + within; story.now() < end; await story.sleep(20)) {
    const accepted = await story.appendTo(at, 'changeServers', servers);
    if (accepted) return accepted;
  }
  return undefined;
}

/** Adds or removes one server to bring `from` closer to `to`. Returns undefined if they match. */
function nextConfiguration(
  from: readonly NodeId[],
  to: readonly NodeId[],
): readonly NodeId[] | undefined {
  const missing = to.find((id) => !from.includes(id));
  if (missing !== undefined) return [...from, missing];
  const extra = from.find((id) => !to.includes(id));
  return extra === undefined ? undefined : from.filter((id) => id !== extra);
}

/**
 * Changes the configuration to `servers`, one server at a time. Returns false on timeout. If a
 * leader refuses a change, this proposes one command, because a new leader must first commit an
 * entry from its own term.
 */
export async function changeServersTo(
  story: RaftStory,
  servers: readonly NodeId[],
  within: Millis = 3000,
): Promise<boolean> {
  let termWithEntry = 0;
  for (const end = story.now() + within; story.now() < end; await story.sleep(20)) {
    const step = nextConfiguration(story.members(), servers);
    if (!step) return true;
    const leader = await story.waitForLeader({ within: end - story.now() });
    if (leader === undefined) return false;
    const accepted = await story.appendTo(leader, 'changeServers', step);
    const needsEntry = !accepted && story.leaderTerm() > termWithEntry;
    const entry = needsEntry ? await story.propose(leader) : accepted;
    if (!entry) continue;
    termWithEntry = entry.term;
    await story.until(
      () => story.isApplied(entry.index, [leader]),
      300,
      `${leader} to apply an entry`,
    );
  }
  return false;
}

/** Issues a read and returns whether it succeeded. The rules check the value. */
export async function readFrom({ world }: RaftStory, at: NodeId): Promise<boolean> {
  return (await world.invoke(at, 'read' satisfies keyof Application)) !== null;
}
