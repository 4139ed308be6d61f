/** Raft on a real network. */
import type { NodeId, Plain } from '#harness';
import type { ClusterLab } from '../../kit/cluster-lab.ts';
import { crashTest, createWaitingBoot } from './crash-test.ts';
import type { NodeOptions } from './story/boot.ts';
import { HAND_OVER_KEY, handOver, surviveUnwrittenTransfer } from './story/hand-over.ts';
import { createServerView } from './story/server-view.ts';

export const cluster: ClusterLab = {
  defaultServers: 3,
  planNodes(count) {
    const servers: readonly NodeId[] = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    return new Map(servers.map((node): [NodeId, Plain] => [node, { servers }]));
  },
  createBoot: (program, role) => surviveUnwrittenTransfer(createWaitingBoot(program, role)),
  createView: (_, role) => createServerView('servers', (role as unknown as NodeOptions).servers),
  hasFixedDiskFormat: true,
  partsToStart: ['A'],
  partsToServe: ['B'],
  describeKeys: () => `${HAND_OVER_KEY} transfer leadership to the next server (step E2)`,
  async runDemo(user, roles) {
    const { invoke, sleep, show, onKey } = user;
    onKey(async (key) => (key === HAND_OVER_KEY ? handOver(user, [...roles.keys()]) : undefined));
    show('Five times a second, a command is proposed to every server. Leaders accept it.');
    for (let n = 1; ; n++) {
      await sleep(200);
      // Don't await the calls, so that a server that is down can't stall the demo.
      for (const node of roles.keys()) void invoke(node, 'propose', `command ${n}`);
    }
  },
  isAnswer: ({ method, value }) => method === 'propose' && value !== null,
  guarantee: {
    sentence: 'every command that a server has applied keeps its index, on all servers',
    rules: ['state-machine-safety'],
  },
  crashTest,
};
