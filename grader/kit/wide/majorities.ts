/** Partitions in which only some servers can communicate. A node can always send to itself. */
import type { Millis, NodeId } from '#harness';
import type { Story } from '../story.ts'; // The API through which a scenario controls a run.
import type { RunFollower } from './run-follower.ts'; // Reacts to a run's events.

/** The nodes that can communicate. Assign to `members` to change the partition. */
export type Group = { members: readonly NodeId[] };

const canTalk = (members: readonly NodeId[], from: NodeId, to: NodeId): boolean =>
  from === to || (members.includes(from) && members.includes(to));

/** Drops every message that isn't between two members, until `endAllFaults`. */
export function limitToGroup({ nemesis }: Story, members: readonly NodeId[]): Group {
  const group = { members };
  nemesis.drop({ where: (_, from, to) => !canTalk(group.members, from, to) });
  return group;
}

/** The longest time that an idle group stays connected before a new group is picked. */
const MAX_IDLE_TIME: Millis = 150;

/**
 * Connects only a minimal majority (or sometimes exactly half) of the servers, and picks a new
 * group every few messages. Other messages are dropped, or held until both ends are in the group.
 */
export function hopBetweenMajorities(run: RunFollower, servers: readonly NodeId[]): void {
  const { dice: rng, story } = run;
  let members = servers;
  let pickedAt = story.now();
  story.nemesis.drop({ where: (_, from, to) => !canTalk(members, from, to) && rng.chance(0.7) });
  const links = servers
    .flatMap((from) => servers.filter((to) => to !== from).map((to) => ({ from, to })))
    .map(({ from, to }) => ({
      from,
      to,
      held: story.nemesis.hold({ from, to, where: () => !canTalk(members, from, to) }),
    }));
  function pickMajority(): void {
    pickedAt = story.now();
    members = rng.shuffled(servers).slice(0, Math.ceil((servers.length + rng.integer(0, 1)) / 2));
    for (const { from, to, held } of links) if (canTalk(members, from, to)) held.release();
  }
  function pickIfIdle(): void {
    if (story.now() - pickedAt >= MAX_IDLE_TIME / 2) pickMajority();
    run.after(MAX_IDLE_TIME / 2, pickIfIdle);
  }
  run.on('deliver', () => rng.chance(1 / 3) && pickMajority());
  pickMajority();
  pickIfIdle();
}
