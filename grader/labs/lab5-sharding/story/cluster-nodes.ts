/** The nodes of a sharded store that runs as real processes. */
import type { NodeId, Plain } from '#harness';
import type { NodeRoles } from '../../../kit/lab-kit.ts';
import type { NodeRole } from './boot.ts';

export const DIRECTORY: readonly NodeId[] = ['s1', 's2', 's3'];
/** Each group has a single server, whose ID is the group's ID. */
export const GROUPS: readonly NodeId[] = ['g1', 'g2', 'g3'];
export const CONTROLLER: NodeId = 'k1';
export const CLIENT: NodeId = 'c1';

/** Returns each node's role. `clerks` is the number of clerks on the client. */
export function planNodes(clerks: number): NodeRoles {
  const roles: [NodeId, NodeRole][] = [
    ...DIRECTORY.map((id): [NodeId, NodeRole] => [id, { role: 'directory', servers: DIRECTORY }]),
    ...GROUPS.map((group): [NodeId, NodeRole] => [
      group,
      { role: 'server', group, servers: [group], directory: DIRECTORY },
    ]),
    [CONTROLLER, { role: 'controller', directory: DIRECTORY }],
    [CLIENT, { role: 'client', directory: DIRECTORY, clerks }],
  ];
  return new Map(roles as [NodeId, Plain][]);
}
