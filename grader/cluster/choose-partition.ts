import type { NodeId } from '#harness';

/** A node in a running cluster, with the group and state that it last reported. */
export type KnownNode = { readonly id: NodeId; readonly group: string; readonly state: string };

/**
 * Chooses a partition that puts the leader of the largest replica group in a minority, along with
 * as many followers as a minority can hold. All other nodes are on the other side.
 */
export function choosePartition(
  nodes: readonly KnownNode[],
): readonly [readonly NodeId[], readonly NodeId[]] {
  const largest = nodes
    .map(({ group }) => nodes.filter((node) => node.group === group))
    .reduce((a, b) => (b.length > a.length ? b : a), []);
  const leader = largest.find(({ state }) => state === 'leader') ?? largest[0];
  const others = largest.filter((node) => node !== leader);
  const minority = Math.max(1, Math.ceil(largest.length / 2) - 1);
  const cut = [...(leader ? [leader] : []), ...others].slice(0, minority).map(({ id }) => id);
  return [cut, nodes.map(({ id }) => id).filter((id) => !cut.includes(id))];
}
