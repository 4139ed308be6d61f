import { canonical, isFields, type Fields, type Plain } from '#harness';
import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import type { LabView } from '../lab-view.ts';
import { NONE, type EventLinks } from './event-links.ts';
import { isWakeUp, SILENT_TIMERS } from './place-states.ts';

/** The message kind for routine traffic, such as a heartbeat or reply identical to the last one. */
export const REPEATED = 'repeated messages';

const readFields = (message: Plain): Fields => (isFields(message) ? message : {});

function nameMessage({ method, kind }: Fields): string {
  return [method, kind].find((name) => typeof name === 'string') ?? 'message';
}

/** Equal values often share one object, so check identity before comparing contents. */
const isSame = (a: Plain | undefined, b: Plain): boolean =>
  a === b || (a !== undefined && canonical(a) === canonical(b));

/** Detects routine messages that repeat the previous one on the same link. */
class RepetitionFinder {
  readonly #isRoutine: NonNullable<LabView['isRoutine']>;
  /** For each link, the last request (if it was routine) and the last reply. */
  readonly #requests = new Map<string, Plain | undefined>();
  readonly #replies = new Map<string, Plain | undefined>();
  readonly #repeatedCalls = new Set<Plain>();

  constructor({ isRoutine = () => false }: LabView) {
    this.#isRoutine = isRoutine;
  }

  isRepeated(message: Plain, from: string, to: string): boolean {
    const { kind = null, call = null, args = null, reply = null } = readFields(message);
    const link = `${from} ${to}`;
    if (kind === 'rpc-reply') {
      const isRepeated = this.#repeatedCalls.has(call) && isSame(this.#replies.get(link), reply);
      this.#replies.set(link, reply);
      return isRepeated;
    }
    const isRoutine = this.#isRoutine(message);
    const content = kind === 'rpc' ? args : message;
    const isRepeated = isRoutine && isSame(this.#requests.get(link), content);
    this.#requests.set(link, isRoutine ? content : undefined);
    if (isRepeated) this.#repeatedCalls.add(call);
    return isRepeated;
  }
}

/** Returns each event's message kind, or undefined for events that involve no message. */
export function findMessageKinds(
  moments: readonly TimelineEvent[],
  { cause }: EventLinks,
  view: LabView,
): readonly (string | undefined)[] {
  const finder = new RepetitionFinder(view);
  const kinds: (string | undefined)[] = [];
  for (const [i, { event }] of moments.entries()) {
    const sending = cause[i] ?? NONE;
    if (isWakeUp(event)) kinds.push(SILENT_TIMERS);
    else if (event.type !== 'send')
      kinds.push(moments[sending]?.event.type === 'send' ? kinds[sending] : undefined);
    else if (finder.isRepeated(event.message, event.node, event.to)) kinds.push(REPEATED);
    else kinds.push(nameMessage(readFields(event.message)));
  }
  return kinds;
}
