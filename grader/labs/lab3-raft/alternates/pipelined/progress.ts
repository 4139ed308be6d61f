import { MAX_ENTRIES, type Index } from '../../../../../labs/lab3-raft/types.ts';
import type { Log } from './log.ts';

/** The maximum number of AppendEntries in flight to one peer. */
const WINDOW = 64;
/** An unacknowledged snapshot is resent once per this many heartbeats. */
const SNAPSHOT_BEATS = 4;

export type Shipment =
  | { readonly kind: 'entries'; readonly after: Index; readonly count: number }
  | { readonly kind: 'snapshot' };

/**
 * A leader's replication state for one peer. It starts in `probe` mode, sending one empty
 * AppendEntries at a time. Once the logs match, it pipelines: `next` runs ahead of the
 * acknowledgments until a rejection reveals a gap.
 */
export class Progress {
  match: Index = 0;
  next: Index;
  #mode: 'probe' | 'stream' | 'snapshot' = 'probe';
  /** Whether a probe or snapshot is awaiting its reply. */
  #waiting = false;
  /** The last index of each batch in flight. */
  #flying: Index[] = [];
  #beats = 0;

  constructor(next: Index) {
    this.next = next;
  }

  /** Returns the requests to send now. */
  ship(log: Log): Shipment[] {
    if (this.next <= log.base.index) return this.#snapshot();
    if (this.#mode === 'snapshot') this.#probe(this.next);
    return this.#mode === 'probe' ? this.#ask() : this.#stream(log.last.index);
  }

  /**
   * Returns the requests for a heartbeat. While a snapshot is pending, the heartbeat uses
   * `prevLogIndex` 0, which always matches.
   */
  beat(log: Log): Shipment[] {
    if (++this.#beats % SNAPSHOT_BEATS === 0 || this.#mode === 'probe') this.#waiting = false;
    const out = this.ship(log);
    if (out.length > 0) return out;
    return [{ kind: 'entries', after: this.#mode === 'snapshot' ? 0 : this.next - 1, count: 0 }];
  }

  matched(index: Index): void {
    this.match = Math.max(this.match, index);
    this.#flying = this.#flying.filter((end) => end > this.match);
    if (this.#mode !== 'stream' && this.match >= this.next - 1) this.#mode = 'stream';
    this.next = Math.max(this.next, this.match + 1);
  }

  /** Handles a rejection. Returns false if it is stale. */
  refused(prevLogIndex: Index, hint: Index): boolean {
    const old = this.#mode === 'stream' ? this.match + 1 : this.next - 1;
    if (prevLogIndex < old || prevLogIndex >= this.next) return false;
    this.#probe(Math.max(this.match + 1, Math.min(hint, prevLogIndex)));
    return true;
  }

  #probe(next: Index): void {
    this.#mode = 'probe';
    this.#waiting = false;
    this.#flying = [];
    this.next = next;
  }

  #ask(): Shipment[] {
    if (this.#waiting) return [];
    this.#waiting = true;
    return [{ kind: 'entries', after: this.next - 1, count: 0 }];
  }

  #stream(last: Index): Shipment[] {
    const out: Shipment[] = [];
    while (this.next <= last && this.#flying.length < WINDOW) {
      const count = Math.min(MAX_ENTRIES, last - this.next + 1);
      out.push({ kind: 'entries', after: this.next - 1, count });
      this.next += count;
      this.#flying.push(this.next - 1);
    }
    return out;
  }

  #snapshot(): Shipment[] {
    if (this.#mode !== 'snapshot') this.#waiting = false;
    this.#mode = 'snapshot';
    if (this.#waiting) return [];
    this.#waiting = true;
    return [{ kind: 'snapshot' }];
  }
}
