import type { NodeId } from '../env.ts';
import type { TimelineEvent } from './history.ts';
import { isGap, type TimelineEntry } from './select.ts';
import type { EventOf, MessageId, TraceEvent } from '../world/trace.ts';

export type EntryOf<T extends TraceEvent['type']> = TimelineEvent & { readonly event: EventOf<T> };

export const isEntryOf = <T extends TraceEvent['type']>(
  entry: TimelineEntry | undefined,
  ...types: T[]
): entry is EntryOf<T> =>
  entry !== undefined && !isGap(entry) && (types as string[]).includes(entry.event.type);

/** How a timeline (a row per event, a lane per node) connects the rows of the same datagram. */
export type DatagramPairing = {
  /** Datagrams that are delivered in the row after their send, and are drawn as arrows. */
  readonly arrows: ReadonlySet<MessageId>;
  /** The letters that mark other datagrams that appear in several rows. */
  readonly letters: ReadonlyMap<MessageId, string>;
};

function nthLetter(n: number): string {
  const letter = String.fromCharCode(97 + (n % 26));
  return n < 26 ? letter : `${letter}${Math.floor(n / 26)}`;
}

/** Whether the next row delivers this datagram to a different node, and both have a lane. */
function isArrow(
  entry: EntryOf<'send'>,
  next: TimelineEntry | undefined,
  lanes: ReadonlyMap<NodeId, number>,
): boolean {
  const { id, node, to } = entry.event;
  const arrives = isEntryOf(next, 'deliver') && next.event.id === id && !next.isRepeated;
  return arrives && entry.outcomes.length === 0 && node !== to && lanes.has(node) && lanes.has(to);
}

export function pairDatagrams(
  entries: readonly TimelineEntry[],
  lanes: ReadonlyMap<NodeId, number>,
): DatagramPairing {
  const arrows = new Set<MessageId>();
  const rowCounts = new Map<MessageId, number>();
  for (const [i, entry] of entries.entries()) {
    if (!isEntryOf(entry, 'send', 'deliver', 'drop', 'release')) continue;
    const { id } = entry.event;
    rowCounts.set(id, (rowCounts.get(id) ?? 0) + 1);
    if (isEntryOf(entry, 'send') && isArrow(entry, entries[i + 1], lanes)) arrows.add(id);
  }
  const letters = new Map<MessageId, string>();
  for (const [id, rowCount] of rowCounts) {
    if (rowCount > (arrows.has(id) ? 2 : 1)) letters.set(id, nthLetter(letters.size));
  }
  return { arrows, letters };
}

/** Whether a released datagram is delivered or dropped immediately, in the next entry. */
export function isReleasedInNext(
  entry: TimelineEntry | undefined,
  next: TimelineEntry | undefined,
): entry is EntryOf<'release'> {
  if (!isEntryOf(entry, 'release') || !isEntryOf(next, 'deliver', 'drop')) return false;
  return next.event.id === entry.event.id && next.event.at === entry.event.at;
}

/** Whether two nodes start for the first time in the same instant. */
export function isSimultaneousStart(
  entry: TimelineEntry | undefined,
  next: TimelineEntry | undefined,
): next is EntryOf<'start'> {
  if (!isEntryOf(entry, 'start') || !isEntryOf(next, 'start')) return false;
  return entry.event.life === 1 && next.event.life === 1 && entry.event.at === next.event.at;
}

/** Whether the next entry is a fault's immediate effect on its node. */
export function isCauseOfNext(
  entry: TimelineEntry | undefined,
  next: TimelineEntry | undefined,
): entry is EntryOf<'fault'> {
  if (!isEntryOf(entry, 'fault') || !isEntryOf(next, 'crash', 'torn', 'start', 'pause', 'resume'))
    return false;
  return next.event.at === entry.event.at && entry.event.nodes.includes(next.event.node);
}
