/**
 * Checks Lab 3's safety rules separately for each group that has more than one server. Each such
 * group is its own Raft cluster.
 */
import type { NodeId, TraceEvent } from '#harness';
import { parseReply, parseRequest } from '#kit/lab3';
import { raftRulesMonitor as kvRaftMonitor } from '#kit/lab4';
import type { Monitor, MonitorFactory } from '../../../../kit/monitor.ts';
import type { NodeRole } from '../../story/boot.ts';

export const raftRulesMonitor: MonitorFactory = {
  rules: kvRaftMonitor.rules,
  create(context) {
    const groups = new Map<NodeId, Monitor>();
    return {
      observe(event) {
        if (!('node' in event)) {
          for (const monitor of new Set(groups.values())) monitor.observe(event);
          return;
        }
        const { node } = event;
        if (event.type === 'probe' && event.name === 'role') {
          const { servers = [] } = event.data as Partial<Extract<NodeRole, { role: 'server' }>>;
          // A single server uses a provided log instead of the student's Raft.
          if (servers.length <= 1) return;
          const known = servers.map((id) => groups.get(id)).find((one) => one !== undefined);
          groups.set(node, known ?? kvRaftMonitor.create(context));
          groups.get(node)?.observe({ ...event, name: 'servers', data: servers });
        } else if (isRaftEvent(event)) groups.get(node)?.observe(event);
      },
    };
  },
};

/** Filters out messages that aren't part of Raft. All other events pass. */
function isRaftEvent(event: TraceEvent): boolean {
  if (event.type !== 'send' && event.type !== 'deliver') return true;
  return (parseRequest(event.message) ?? parseReply(event.message)) !== undefined;
}
