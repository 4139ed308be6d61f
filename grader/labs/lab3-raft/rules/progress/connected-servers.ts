/** Finds the servers that must make progress. Partitions are inferred from dropped messages. */
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import { findNewestServers } from '../facts/configurations.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { isUpToDate } from '../facts/server-disk.ts';
import type { ServerState } from '../facts/server-state.ts';

export const awakeServers = ({ world, minority }: RunFacts): ServerState[] =>
  [...world.nodes.values()].filter((one) => one.isAwake && !minority.has(one.id));

export const isCut = ({ world }: RunFacts, a: ServerState, b: ServerState): boolean =>
  world.lastCutBetween(a.id, b.id) !== undefined;

/** Returns a group of running servers with no known partition between any two of them. */
export function connectedServers(facts: RunFacts): ServerState[] {
  const up = awakeServers(facts);
  if (!facts.world.hasCutLinks) return up;
  const cut = (a: ServerState, b: ServerState) => isCut(facts, a, b);
  const reachable = (one: ServerState) => up.filter((other) => !cut(one, other));
  // Build the group greedily, starting with the best-connected servers.
  const rest = up.toSorted((a, b) => reachable(b).length - reachable(a).length);
  return rest.reduce<ServerState[]>(
    (all, one) => (all.some((other) => cut(one, other)) ? all : [...all, one]),
    [],
  );
}

/**
 * Whether a server in `group` can win an election under its own configuration. If membership can
 * change, a majority of all servers may not include a majority of the members.
 */
export function hasElectableMember(
  { members, serverNames }: RunFacts,
  group: ServerState[],
): boolean {
  if (!members || group.length === serverNames.length) return true;
  return group.some(({ id, disk, view }) => {
    const servers = findNewestServers(disk, members);
    const voters = group.filter(
      (one) => servers.includes(one.id) && isUpToDate(view.lastPosition, one.view.lastPosition),
    );
    return servers.includes(id) && voters.length > servers.length / 2;
  });
}

export const newestTerm = (servers: readonly ServerState[]): Term =>
  Math.max(0, ...servers.map(({ knownTerm }) => knownTerm));
