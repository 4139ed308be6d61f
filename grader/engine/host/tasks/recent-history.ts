import type { TraceEvent } from '#harness';
import type { LabKit, RunOutcome } from '../../../kit/lab-kit.ts';
import { addLastChanges, occursAtAny } from '../../run/last-changes.ts';
import { isPrint } from '../../protocol/print-log.ts';
import { shortenEvent } from '../../run/shorten-event.ts';

/** The history has two halves. When the newer half is full, the older half is discarded. */
const MAX_BYTES = 30_000_000;
const EVENT_BYTES = 300; // The estimated size of an event without its payload.

const sizeOf = (event: TraceEvent): number => EVENT_BYTES + ('bytes' in event ? event.bytes : 0);

/** Identifies a save. `life` numbers the node's incarnations. */
const saveKey = (event: TraceEvent): string =>
  'save' in event ? `${event.node} ${event.life} ${event.save}` : '';
/** A save either completes (`durable`) or is interrupted by a crash (`torn`). */
const isEndOfSave = ({ type }: TraceEvent): boolean => type === 'durable' || type === 'torn';

/** `tail` is the run's last events, which the report shows. */
type RunWithTail = { readonly run: RunOutcome; readonly tail: readonly TraceEvent[] };

/** Buffers many more events than a report shows, to search them for a violation's causes. */
export class RecentHistory {
  #older: TraceEvent[] = [];
  #newer: TraceEvent[] = [];
  #bytes = 0;

  readonly observe = (event: TraceEvent): void => {
    if (isPrint(event)) return;
    this.#newer.push(event);
    this.#bytes += sizeOf(event);
    if (this.#bytes > MAX_BYTES / 2) [this.#older, this.#newer, this.#bytes] = [this.#newer, [], 0];
  };

  /** Adds likely causes to the violation's proof, and adds any missing cited events to `tail`. */
  addCauses({ run, tail }: RunWithTail, kit: LabKit): RunWithTail {
    if (!run.violation) return { run, tail };
    const events = [...this.#older, ...this.#newer];
    const violation = addLastChanges(run.violation, events, kit);
    const missing = violation.proof.filter((cited) => !tail.some((e) => occursAtAny([cited], e)));
    const earlier = events.filter(
      (event) => event.type !== 'violation' && occursAtAny(missing, event),
    );
    // Without its end event, a save would be drawn as lasting for the rest of the run.
    const openSaves = new Set(
      [...earlier, ...tail].filter(({ type }) => type === 'save').map(saveKey),
    );
    for (const event of [...earlier, ...tail])
      if (isEndOfSave(event)) openSaves.delete(saveKey(event));
    earlier.push(...events.filter((event) => isEndOfSave(event) && openSaves.has(saveKey(event))));
    const kept = tail.map((event) =>
      event.type === 'violation' ? { ...event, ...violation } : event,
    );
    return {
      run: { ...run, violation },
      tail: [...earlier.map(shortenEvent), ...kept].toSorted((a, b) => a.at - b.at),
    };
  }
}
