/**
 * A save's cells are in two events: the one that begins it, and the one that ends it. They are most
 * of a trace's size, so a host sends them only once.
 */
import type { Cells, TraceEvent } from '#harness';
import type { HostMessage } from './messages.ts';

/** Returns a function that removes an event's cells if it has been given the same ones before. */
export function createCellFilter(): (event: TraceEvent) => object {
  const seen = new Set<Cells>();
  return (event) => {
    if (!('cells' in event)) return event;
    if (seen.has(event.cells)) return { ...event, cells: null };
    seen.add(event.cells);
    return event;
  };
}

function restoreCells(events: readonly TraceEvent[]): TraceEvent[] {
  // A node's disk does one save at a time.
  const latest = new Map<string, Cells>();
  return events.map((event) => {
    if (!('cells' in event)) return event;
    if (event.cells === null) return { ...event, cells: latest.get(event.node) ?? {} };
    latest.set(event.node, event.cells);
    return event;
  });
}

type Traces = {
  readonly tail?: readonly TraceEvent[];
  readonly passing?: Traces;
  readonly failures?: readonly Traces[];
};

type ChangeTrace = (events: readonly TraceEvent[]) => readonly object[];

function changeTraces(result: object, change: ChangeTrace): object {
  const { tail, passing, failures } = result as Traces;
  return {
    ...result,
    ...(tail && { tail: change(tail) }),
    ...(passing && { passing: changeTraces(passing, change) }),
    ...(failures && { failures: failures.map((failure) => changeTraces(failure, change)) }),
  };
}

const changeResult = (message: HostMessage, change: ChangeTrace): HostMessage =>
  message.type === 'result'
    ? ({ ...message, result: changeTraces(message.result, change) } as HostMessage)
    : message;

/** Call this before a host's message is serialized. */
export const omitRepeatedCells = (message: HostMessage): HostMessage =>
  changeResult(message, (events) => events.map(createCellFilter()));

/** Call this on each message that arrives from a host. */
export const restoreRepeatedCells = (message: HostMessage): HostMessage =>
  changeResult(message, restoreCells);
