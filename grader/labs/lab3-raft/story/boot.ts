import type { BootNode, NodeId, Plain } from '#harness';
import type { NodeConfig } from '../../../../labs/lab3-raft/node.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { createServiceProbes } from './service-probes.ts';

/** The server options that a scenario sets. The grader supplies `applied` and `restored`. */
export type NodeOptions = Omit<NodeConfig, 'applied' | 'restored'>;

/** Returns the boot function for a Raft server. `role` holds its `NodeOptions`. */
export function createServerBoot(program: NodeProgram, role: Plain): BootNode {
  const options = role as unknown as NodeOptions;
  const servers: readonly NodeId[] = Object.freeze([...options.servers]);
  return createBoot(program, (life) => {
    life.probe('servers', servers);
    if (options.members) life.probe('members', options.members);
    return Object.freeze({
      ...options,
      servers,
      ...createServiceProbes(life),
    });
  });
}
