/**
 * A save's cells are in two events: the one that begins it, and the one that ends it. They are most
 * of a trace's size, so a host sends them only once.
 */
import type { Cells, TraceEvent } from '#harness';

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

type Traces = {
  readonly tail?: readonly TraceEvent[];
  readonly passing?: Traces;
  readonly failures?: readonly Traces[];
};

/** Removes the repeated cells from the traces in a task's result. */
export function omitRepeatedCells(result: object): object {
  const { tail, passing, failures } = result as Traces;
  return {
    ...result,
    ...(tail && { tail: tail.map(createCellFilter()) }),
    ...(passing && { passing: omitRepeatedCells(passing) }),
    ...(failures && { failures: failures.map(omitRepeatedCells) }),
  };
}

/** Undoes `omitRepeatedCells` for one trace. */
export function restoreCells(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const latest = new Map<string, Cells>();
  return events.map((event) => {
    if (event.type === 'save') latest.set(event.node, event.cells);
    // A node's disk does one save at a time.
    const isOmitted = 'cells' in event && event.cells === null;
    return isOmitted ? { ...event, cells: latest.get(event.node) ?? {} } : event;
  });
}
