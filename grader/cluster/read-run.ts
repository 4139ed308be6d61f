/** Reads the traces of a real cluster, which has one subfolder per node. */
import fs from 'node:fs';
import path from 'node:path';
import type { Millis, NodeId, TraceEvent } from '#harness';
import { streamTrace, TRACE_FILE } from '../../labs/harness/real/index.ts';

const measureTrace = (folder: string): number =>
  fs.statSync(path.join(folder, TRACE_FILE), { throwIfNoEntry: false })?.size ?? 0;

/** Returns the total size of the nodes' traces, in bytes. */
export const measureTraces = (folder: string, nodes: readonly NodeId[]): number =>
  nodes.reduce((sum, node) => sum + measureTrace(path.join(folder, node)), 0);

/**
 * Merges the nodes' traces, up to the time `until`. The nodes share a clock, so ordering by time
 * puts each send before its delivery.
 */
export function* mergeTraces(
  traces: readonly Iterator<TraceEvent, void>[],
  until: Millis = Infinity,
): Generator<TraceEvent, void> {
  try {
    const heads = traces.map((trace) => ({ trace, event: trace.next().value }));
    for (;;) {
      let first: (typeof heads)[number] | undefined;
      for (const head of heads)
        if (head.event && head.event.at < (first?.event?.at ?? Infinity)) first = head;
      if (!first?.event || first.event.at > until) return;
      yield first.event;
      first.event = first.trace.next().value;
    }
  } finally {
    for (const trace of traces) trace.return?.();
  }
}

export type ReadRunOptions = {
  readonly until?: Millis;
  /** Called with the fraction of the traces that has been read. */
  readonly onProgress?: (fraction: number) => void;
};

/** Yields the events of all nodes in order, holding only a few of them in memory. */
export function readRun(
  folder: string,
  nodes: readonly NodeId[],
  { until, onProgress }: ReadRunOptions = {},
): Iterable<TraceEvent> {
  const total = measureTraces(folder, nodes);
  let read = 0;
  const onRead = (bytes: number): void => onProgress?.((read += bytes) / total);
  // A node that failed to start has no trace.
  const folders = nodes.map((node) => path.join(folder, node)).filter((one) => measureTrace(one));
  const traces = folders.map((one) => streamTrace(one, onRead));
  return mergeTraces(traces, until);
}
