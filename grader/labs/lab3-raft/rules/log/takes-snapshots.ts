/**
 * Detects a server that ignores `snapshot` calls. That breaks no other rule, but prevents scenarios
 * from testing snapshots.
 */
import type { Millis, NodeId } from '#harness';
import type { Snapshot } from '../../../../../labs/lab3-raft/types.ts';
import { NodeFacts, WorldFacts } from '../../../../kit/facts.ts';
import type { Monitor, MonitorContext, MonitorFactory } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import type { NodeEvent } from '../facts/requests.ts';

const RULE = 'takes-snapshots';
/** The time allowed for saving a snapshot, excluding pauses and time spent waiting for the disk. */
const MAX_DELAY: Millis = 100;

type Request = {
  readonly index: number;
  readonly applyEvent: NodeEvent | undefined;
  readonly event: NodeEvent;
  readonly awake: Millis;
};

class SnapshotFacts extends NodeFacts {
  applied = 0;
  applyEvent: NodeEvent | undefined;
  saved = 0;
  request: Request | undefined;
}

function create({ report }: MonitorContext): Monitor {
  const world = new WorldFacts((id: NodeId) => new SnapshotFacts(id));
  const record = (event: NodeEvent): void => {
    const server = world.node(event.node);
    if (event.type === 'crash') [server.applied, server.request] = [0, undefined];
    if (event.type === 'probe' && event.name === 'apply')
      [server.applied, server.applyEvent] = [
        (event.data as { readonly index: number }).index,
        event,
      ];
    if (event.type === 'durable' || (event.type === 'torn' && event.kept))
      server.saved =
        (event.cells['snapshot'] as Snapshot | undefined)?.lastIncludedIndex ?? server.saved;
    if (event.type === 'invoke' && event.method === 'snapshot')
      server.request ??= {
        index: server.applied,
        applyEvent: server.applyEvent,
        event,
        awake: server.awakeTime(event.at),
      };
    if (server.request && server.request.index <= server.saved) server.request = undefined;
  };
  const check = (server: SnapshotFacts, now: Millis): void => {
    const { id, request, saved } = server;
    if (!request || server.awakeTime(now) - request.awake <= MAX_DELAY) return;
    const before = saved === 0 ? 'no snapshot' : `the snapshot up to ${saved}`;
    const { index, event, applyEvent } = request;
    const text =
      `${id}'s service called snapshot for index ${index}, but ${formatMs(now - event.at)} ` +
      `later ${id}'s disk still has ${before}.`;
    report(RULE, id, text, [
      ...(applyEvent ? [cite(applyEvent, `applies entry ${index}`)] : []),
      cite(event, `the service calls snapshot for index ${index}`),
    ]);
  };
  return {
    observe(event) {
      world.observe(event);
      if (!('node' in event)) return;
      record(event);
      check(world.node(event.node), event.at);
    },
  };
}

export const takesSnapshotsMonitor: MonitorFactory = { rules: [RULE], create };
