/** Starts the student's program on a node, with probes that report to the monitors. */
import type { BootNode, LifeHandle, NodeId, Plain } from '#harness';
import { createServiceProbes } from '#kit/lab3';
import type { NodeConfig, RaftWatcher, Start } from '../../../../labs/lab4-kv/node.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { startFrozenStore } from './frozen-store.ts';

/**
 * A node's role. A server has `servers`, a client also has `clerks`, and a standalone store has
 * neither.
 */
export type NodeOptions = {
  readonly servers?: readonly NodeId[];
  readonly clerks?: number;
  /** Part D: whether the server's reads bypass the log. */
  readonly readIndex?: boolean;
};

export function createKvBoot(program: NodeProgram, role: Plain): BootNode {
  const options = role as NodeOptions;
  if (!options.servers) return (_env, life) => startFrozenStore(program(life).start as Start);
  return createBoot(program, (life) => createConfig(options, life));
}

function createConfig(options: NodeOptions, life: LifeHandle): NodeConfig {
  const servers: readonly NodeId[] = Object.freeze([...(options.servers ?? [])]);
  if (options.clerks !== undefined) {
    life.probe('clerks', options.clerks);
    return Object.freeze({ role: 'client', servers, clerks: options.clerks });
  }
  life.probe('servers', servers);
  const { readIndex = false } = options;
  return Object.freeze({ role: 'server', servers, readIndex, ...createRaftWatcher(life) });
}

/**
 * Reports the calls between a server and its Raft to the monitors. Proposals are numbered, because
 * two may be made during a single save.
 */
export function createRaftWatcher(life: LifeHandle): RaftWatcher {
  let count = 0;
  return {
    proposing: Object.freeze((command) => life.probe('proposing', { command, n: ++count })),
    proposed: Object.freeze((command, where) =>
      life.probe('proposed', { command, n: count, where: where ?? null }),
    ),
    ...createServiceProbes(life),
  };
}
