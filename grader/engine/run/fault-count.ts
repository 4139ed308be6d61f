import type { FaultKind, TraceEvent } from '#harness';

export type FaultCount = {
  readonly crashes: number;
  readonly partitions: number;
  /** Messages that the network dropped or a partition blocked. */
  readonly lost: number;
};

const PARTITIONS: ReadonlySet<FaultKind['kind'] | undefined> = new Set([
  'isolate',
  'halves',
  'bridge',
  'one-way',
  'ring',
]);

export class FaultCounter {
  readonly count = { crashes: 0, partitions: 0, lost: 0 };

  readonly observe = (event: TraceEvent): void => {
    if (event.type === 'crash') this.count.crashes++;
    if (event.type === 'drop' && ['loss', 'cut', 'blocked'].includes(event.why)) this.count.lost++;
    if (event.type === 'fault' && event.phase === 'begin' && PARTITIONS.has(event.kind))
      this.count.partitions++;
  };
}
