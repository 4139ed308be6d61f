import type { Plain, TraceEvent } from '#harness';
import { packValues, unpackValues, type PackedValues } from './packed-values.ts';
import type { RunDocument } from './run-document.ts';

/** The form in which a document is embedded in a page. */
export type PackedDocument = RunDocument<PackedValues>;

/** Zeroes message and write sizes, which the page doesn't show and which compress poorly. */
const clearSize = (event: TraceEvent): TraceEvent =>
  'bytes' in event ? { ...event, bytes: 0 } : event;

export const packDocument = (shown: RunDocument): PackedDocument => ({
  ...shown,
  runs: shown.runs.map((run) => ({
    ...run,
    events: packValues(run.events.map(clearSize) as unknown as readonly Plain[][]),
  })),
});

/** Unpacks each run's events lazily, on first access. */
export const unpackDocument = (packed: PackedDocument): RunDocument => ({
  ...packed,
  runs: packed.runs.map(({ events, ...run }) => {
    let unpacked: readonly TraceEvent[] | undefined;
    return {
      ...run,
      get events() {
        return (unpacked ??= unpackValues(events) as unknown as readonly TraceEvent[]);
      },
    };
  }),
});
