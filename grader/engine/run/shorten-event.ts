import { MAX_DATAGRAM, pack, type Plain, type TraceEvent } from '#harness';

/** How many characters per string, and items per array or object, to keep of a large message. */
const MAX_TEXT_LENGTH = 200;
const MAX_ITEMS = 100;

function shortenValue(value: Plain): Plain {
  if (typeof value === 'string' && value.length > MAX_TEXT_LENGTH)
    return `${value.slice(0, MAX_TEXT_LENGTH)}… (${value.length} characters)`;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const rest = value.length - MAX_ITEMS;
    const items = value.slice(0, MAX_ITEMS).map(shortenValue);
    return rest > 0 ? [...items, `… (${rest} more)`] : items;
  }
  const fields = value as { readonly [key: string]: Plain };
  const keys = Object.keys(fields);
  const kept = keys
    .slice(0, MAX_ITEMS)
    .map((key) => [key, shortenValue(fields[key] ?? null)] as const);
  const rest = keys.length - MAX_ITEMS;
  return Object.fromEntries(rest > 0 ? [...kept, ['…', `${rest} more`]] : kept);
}

/**
 * Returns an event for a report, truncating its message if that is larger than a datagram. Keeping
 * hundreds of such messages in full would take more memory than the run itself.
 */
export function shortenEvent(event: TraceEvent): TraceEvent {
  if (!('message' in event) || pack(event.message, 'message').bytes <= MAX_DATAGRAM) return event;
  return { ...event, message: shortenValue(event.message) };
}
