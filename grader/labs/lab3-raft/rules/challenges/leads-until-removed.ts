/**
 * Detects a leader that steps down before its own removal is committed. That is safe, but prevents
 * scenarios from testing the removal.
 */
import type { Millis, NodeId, TraceEvent } from '#harness';
import type { Proposed } from '../../../../../labs/lab3-raft/types.ts';
import type { Monitor, MonitorContext, MonitorFactory } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { isFromLeader, messageTerm } from '../../story/wire.ts';
import type { NodeEvent } from '../facts/requests.ts';
import { ELECTION_TIMEOUT_MIN } from '../wire/wire.ts';

const RULE = 'leads-until-removed';

type Removal = Proposed & { readonly event: NodeEvent; lastSentAt: Millis };

/**
 * Whether `event` is a valid reason to stop leading: a crash, a pause, a newer term, or the leader
 * applying its own removal.
 */
function endsDuty(event: TraceEvent, { index, term }: Removal): boolean {
  if (event.type === 'deliver') return (messageTerm(event.message) ?? 0) > term;
  if (event.type === 'probe' && event.name === 'apply')
    return (event.data as { readonly index: number }).index >= index;
  return event.type === 'crash' || event.type === 'pause';
}

function create({ report }: MonitorContext): Monitor {
  const calls = new Set<number>();
  const removals = new Map<NodeId, Removal>();
  const record = (event: NodeEvent): void => {
    const { node, at } = event;
    if (event.type === 'invoke' && event.method === 'changeServers')
      if (!(event.args[0] as readonly NodeId[]).includes(node)) calls.add(event.call);
    if (event.type === 'return' && calls.delete(event.call) && event.value !== null)
      removals.set(node, { ...(event.value as Proposed), event, lastSentAt: at });
    const removal = removals.get(node);
    if (removal && event.type === 'send' && isFromLeader(event.message)) removal.lastSentAt = at;
    if (removal && endsDuty(event, removal)) removals.delete(node);
  };
  const check = (node: NodeId, { index, term, event, lastSentAt }: Removal, now: Millis): void => {
    if (now - lastSentAt <= ELECTION_TIMEOUT_MIN) return;
    const text =
      `${node} appended its own removal as entry ${index} but hasn't applied it. It has seen no ` +
      `term after ${term}, yet it has sent no AppendEntries for ${formatMs(now - lastSentAt)}.`;
    report(RULE, node, text, [cite(event, `returns index ${index} for its own removal`)]);
  };
  return {
    observe(event) {
      for (const [node, removal] of removals) check(node, removal, event.at);
      if ('node' in event) record(event);
    },
  };
}

export const leadsUntilRemovedMonitor: MonitorFactory = { rules: [RULE], create };
