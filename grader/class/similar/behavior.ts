/** Compares programs by their observable behavior: the sequence of messages that they send. */
import type { Plain, TraceEvent } from '#harness';

/** Describes a message's type by its `kind` and `method`, or else its keys. Ignores the payload. */
function describeShape(message: Plain): string {
  if (typeof message !== 'object' || message === null) return typeof message;
  if (Array.isArray(message)) return 'list';
  const { kind, method } = message as { readonly kind?: Plain; readonly method?: Plain };
  const words = [kind, method].filter((word) => typeof word === 'string');
  return words.length > 0 ? words.join(' ') : Object.keys(message).toSorted().join();
}

/**
 * Lists the sender, receiver and type of each message, in order. Types are numbered by first
 * appearance, so renaming them has no effect.
 */
export function readBehavior(events: readonly TraceEvent[]): string[] {
  const kinds = new Map<string, number>();
  return events.flatMap((event) => {
    if (event.type !== 'send' || event.forged) return [];
    const shape = describeShape(event.message);
    if (!kinds.has(shape)) kinds.set(shape, kinds.size);
    return [`${event.node}>${event.to} ${kinds.get(shape)}`];
  });
}

/** The minimum number of messages in a run. In shorter runs, unrelated programs look alike. */
const MIN_MESSAGES = 12;

/** The messages that a submission sent, by scenario ID. */
export type Behaviors = ReadonlyMap<string, readonly string[]>;

export type SimilarPair = {
  readonly one: string;
  readonly other: string;
  /** The scenarios in which both submissions sent the same messages in the same order. */
  readonly same: readonly string[];
  /** The number of scenarios that were compared. */
  readonly compared: number;
};

/** Compares two submissions on the scenarios in which both sent enough messages. */
export function comparePair(
  [one, ones]: readonly [string, Behaviors],
  [other, others]: readonly [string, Behaviors],
): SimilarPair {
  const both = [...ones].filter(
    ([id, sent]) => Math.min(sent.length, others.get(id)?.length ?? 0) >= MIN_MESSAGES,
  );
  const same = both.filter(([id, sent]) => sent.join('\n') === others.get(id)?.join('\n'));
  return { one, other, same: same.map(([id]) => id), compared: both.length };
}
