import type { EventOf, Millis, TraceEvent } from '#harness';

/** A message between two nodes. A duplicated message has two entries: in flight and held. */
export type Flight = {
  readonly send: EventOf<'send'>;
  readonly state: 'flying' | 'held' | 'lost' | 'arrived';
  /** Whether the scenario or the reader deliberately dropped the message. */
  readonly isBlocked: boolean;
};

type Fate = EventOf<'hold' | 'release' | 'deliver' | 'drop'>;

const isBlock = (fate: Fate): boolean => fate.type === 'drop' && fate.why === 'blocked';

function findStates(all: readonly Fate[], past: readonly Fate[], since: Millis): Flight['state'][] {
  const isEnd = ({ type }: Fate): boolean => type === 'deliver' || type === 'drop';
  const wasHeld = past[0]?.type === 'hold';
  const isHeld = wasHeld && !past.some(({ type }) => type === 'release');
  const held = isHeld ? (['held'] as const) : [];
  const end = past.findLast(isEnd);
  if (end && end.at < since) return [...held];
  if (end) return [...held, end.type === 'drop' ? 'lost' : 'arrived'];
  // Look at the message's next event to find out whether the original or a copy was held. A
  // delivery or a drop means that a copy was held and the original is still in flight.
  const isCopied = all[1] !== undefined && isEnd(all[1]);
  return isHeld && !isCopied ? ['held'] : [...held, 'flying'];
}

/**
 * Lists the messages in flight after the first `count` events, in the order they were sent.
 * @param since also include messages that were delivered or dropped at or after this time
 */
export function findFlights(events: readonly TraceEvent[], count: number, since: Millis): Flight[] {
  const messages = new Map<number, { send: EventOf<'send'>; all: Fate[]; past: Fate[] }>();
  for (const [i, event] of events.entries()) {
    const { type } = event;
    if (type === 'send' && i < count) messages.set(event.id, { send: event, all: [], past: [] });
    if (type !== 'hold' && type !== 'release' && type !== 'deliver' && type !== 'drop') continue;
    const message = messages.get(event.id);
    message?.all.push(event);
    if (i < count) message?.past.push(event);
  }
  return [...messages.values()].flatMap(({ send, all, past }) =>
    findStates(all, past, since).map((state) => ({ send, state, isBlocked: all.some(isBlock) })),
  );
}
