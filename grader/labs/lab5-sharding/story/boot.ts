/** Starts the student's program on a node, with probes that report to the monitors. */
import { copyPlain, type BootNode, type Plain } from '#harness';
import { createRaftWatcher } from '#kit/lab4';
import type { NodeConfig, RaftWatcher } from '../../../../labs/lab5-sharding/node.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';

type WithoutWatcher<C> = C extends NodeConfig ? Omit<C, keyof RaftWatcher> : never;
/** A node's configuration, which the monitors receive in the `role` probe. */
export type NodeRole = WithoutWatcher<NodeConfig>;

export function createShardBoot(program: NodeProgram, role: Plain): BootNode {
  const known = copyPlain(role, 'role') as NodeRole;
  return createBoot(program, (life) => {
    life.probe('role', known);
    return 'servers' in known ? Object.freeze({ ...known, ...createRaftWatcher(life) }) : known;
  });
}
