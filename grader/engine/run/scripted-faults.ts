/** Identifies the trace events that show the faults in a script (a recorded run). */
import {
  EventNames,
  type DatagramName,
  type EventOf,
  type Script,
  type TraceEvent,
} from '#harness';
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

/** Watches a replay, and collects the events that show the script's faults. */
export class ScriptedFaults {
  readonly #names: EventNames;
  readonly #faultyDatagrams: ReadonlySet<DatagramName>;
  readonly #forgedLinks: ReadonlySet<string>;
  readonly #faultyMessageIds: number[] | undefined;
  readonly #watchedIds = new Set<number>();
  /** The IDs of the faulty datagrams that the run has sent. */
  readonly datagramIds = new Map<DatagramName, number>();
  /** Fault events, the events of faulty datagrams, and all sends on links with a forged message. */
  readonly events: TraceEvent[] = [];

  constructor(script: Script, kit: Pick<LabKit, 'createMessageNamer'>) {
    const faults = listScriptFaults(script);
    this.#names = new EventNames(guardNamer(kit.createMessageNamer()));
    this.#faultyDatagrams = new Set(faults.flatMap((f) => ('datagram' in f ? f.datagram : [])));
    this.#forgedLinks = new Set(
      script.steps.flatMap(({ action: a }) => (a.do === 'forge' ? `${a.from} ${a.to}` : [])),
    );
    this.#faultyMessageIds = faults.length <= MAX_SHOWN_FAULTS ? [] : undefined;
  }

  /** Call this for each event before passing the event to `contains`. */
  readonly observe = (event: TraceEvent): void => {
    if (event.type === 'send') this.#observeSend(event);
    else if (event.type === 'fault' || ('id' in event && this.#watchedIds.has(event.id)))
      this.events.push(event);
  };

  #observeSend(event: EventOf<'send'>): void {
    this.#names.nameEvent(event);
    const name = this.#names.datagramKey(event.id);
    const isFaulty = this.#faultyDatagrams.has(name);
    if (isFaulty) this.datagramIds.set(name, event.id);
    if (isFaulty) this.#watchedIds.add(event.id);
    if (isFaulty || event.forged) this.#faultyMessageIds?.push(event.id);
    if (this.#forgedLinks.has(`${event.node} ${event.to}`)) this.events.push(event);
  }

  readonly contains = (event: TraceEvent): boolean => isFaultEvent(event, this.#faultyMessageIds);

  get resultFields(): { readonly faultyMessages?: readonly number[] } {
    return this.#faultyMessageIds ? { faultyMessages: this.#faultyMessageIds } : {};
  }
}
