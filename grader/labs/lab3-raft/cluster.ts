/** Raft on a real network. */
import type { NodeId, Plain } from '#harness';
import type { ClusterLab } from '../../kit/cluster-lab.ts';
import { crashTest, createWaitingBoot } from './crash-test.ts';
import type { NodeOptions } from './story/boot.ts';
import { createServerView } from './story/server-view.ts';

export const cluster: ClusterLab = {
  defaultServers: 3,
  planNodes(count) {
    const servers: readonly NodeId[] = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    return new Map(servers.map((node): [NodeId, Plain] => [node, { servers }]));
  },
  createBoot: createWaitingBoot,
  createView: (_, role) => createServerView('servers', (role as unknown as NodeOptions).servers),
  hasFixedDiskFormat: true,
  partsToStart: ['A'],
  partsToServe: ['B'],
  async runDemo({ invoke, sleep, show }, roles) {
    show('Five times a second, a command is proposed to every server. Leaders accept it.');
    for (let n = 1; ; n++) {
      await sleep(200);
      // Don't await the calls, so that a server that is down can't stall the demo.
      for (const node of roles.keys()) void invoke(node, 'propose', `command ${n}`);
    }
  },
  isAnswer: ({ value }) => value !== null,
  crashTest,
};
