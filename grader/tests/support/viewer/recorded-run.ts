import type { NodeId, Plain, TraceEvent } from '#harness';
import { isEventOfRow, nameEvent, type DropReason } from '../../../../labs/harness/world/trace.ts';
import { HandWrittenRun, type SentDatagram } from '../kit/hand-written-run.ts';
import type { LabView } from '../../../viewer/lab-view.ts';

/** A hand-written run that records its events. */
export class RecordedTrace extends HandWrittenRun {
  readonly events: TraceEvent[];

  constructor() {
    const events: TraceEvent[] = [];
    const observe = (event: TraceEvent): void => void events.push(event);
    super([{ rules: [], create: () => ({ observe }) }], {});
    this.events = events;
  }

  send(from: NodeId, to: NodeId, message: Plain): SentDatagram {
    return this.emitSend(from, to, message, false);
  }

  deliver(sent: SentDatagram): this {
    this.emitDelivery(sent);
    return this;
  }

  lose({ id, from, to }: SentDatagram, why: DropReason = 'loss'): this {
    return this.emit({ type: 'drop', id, from, to, why });
  }

  /** Emits a violation. Each `[time, node]` in `proof` cites the first matching event, if any. */
  breakRule(rule: string, node: NodeId, ...proof: readonly (readonly [number, NodeId])[]): this {
    const events = proof.map(([at, by]) => {
      const row = { at, node: by, text: 'acts' };
      const event = this.events.find((one) => isEventOfRow(row, one));
      return event ? { ...row, event: nameEvent(event) } : row;
    });
    return this.emit({ type: 'violation', rule, node, text: 'It is broken.', proof: events });
  }
}

/** A minimal lab view that counts each node's events. */
export const countingView: LabView<{ readonly [node: NodeId]: number }> = {
  labels: { describeProbe: (name) => name },
  createPainter: () => () => undefined,
  isRoutine: (message) => (message as { method?: string }).method === 'Beat',
  checks: { durable: ['saves'] },
  stages: {},
  initialState: {},
  follow: (state, event) =>
    'node' in event ? { ...state, [event.node]: (state[event.node] ?? 0) + 1 } : state,
  describeState: (state, nodes) =>
    nodes.map((node) => ({ node, title: node, summary: `${state[node] ?? 0} events`, lines: [] })),
};
