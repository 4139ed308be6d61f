/** Identifies the trace events that show the faults in a script (a recorded run). */
import { EventNames, type DatagramName, type Script, type TraceEvent } from '#harness';
import { guardNamer } from '../../kit/guard-labels.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import { listScriptFaults } from './script-pieces.ts';

/** With more faults than this, a timeline doesn't try to show them all. */
const MAX_SHOWN_FAULTS = 24;

/** Whether an event shows a fault. `faultyMessages` is undefined if there are too many to show. */
export const isFaultEvent = (
  event: TraceEvent,
  faultyMessages: readonly number[] | undefined,
): boolean =>
  faultyMessages !== undefined &&
  (event.type === 'fault' || ('id' in event && faultyMessages.includes(event.id)));

/** Watches a replay, and collects the IDs of the messages that the script's faults affect. */
export class ScriptedFaults {
  readonly #names: EventNames;
  readonly #faultyDatagrams: ReadonlySet<DatagramName>;
  readonly #faultyMessageIds: number[] | undefined;

  constructor(script: Script, kit: Pick<LabKit, 'createMessageNamer'>) {
    const faults = listScriptFaults(script);
    this.#names = new EventNames(guardNamer(kit.createMessageNamer()));
    this.#faultyDatagrams = new Set(faults.flatMap((f) => ('datagram' in f ? f.datagram : [])));
    this.#faultyMessageIds = faults.length <= MAX_SHOWN_FAULTS ? [] : undefined;
  }

  /** Call this for each event before passing the event to `contains`. */
  readonly observe = (event: TraceEvent): void => {
    if (event.type !== 'send' || !this.#faultyMessageIds) return;
    this.#names.nameEvent(event);
    if (event.forged || this.#faultyDatagrams.has(this.#names.datagramKey(event.id)))
      this.#faultyMessageIds.push(event.id);
  };

  readonly contains = (event: TraceEvent): boolean => isFaultEvent(event, this.#faultyMessageIds);

  get resultFields(): { readonly faultyMessages?: readonly number[] } {
    return this.#faultyMessageIds ? { faultyMessages: this.#faultyMessageIds } : {};
  }
}
