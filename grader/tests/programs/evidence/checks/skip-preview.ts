/** Reads a printed value, such as `{log: [7 items]}`, and compares it with the real one. */
import type { Snapshot } from '../log/snapshot.ts';

type Collection = Extract<Snapshot, { size: number }>;
/** What is left of a text, or undefined if it didn't match. */
type Rest = string | undefined;

const OPENINGS = { list: '[', set: 'Set {', map: 'Map {', object: '{' };
const WORDS = { function: 'a function', promise: 'a promise', instance: '{…}', getter: '…' };

export const skipText = (text: Rest, start: string): Rest =>
  text?.startsWith(start) ? text.slice(start.length) : undefined;

function skipString(text: string, value: string): Rest {
  const [all, before, quoted, after] = /^(…?)("(?:\\.|[^"\\])*")(…?)/.exec(text) ?? [];
  if (all === undefined || quoted === undefined) return skipText(text, 'an error message');
  const shown = JSON.parse(quoted) as string;
  const isStart = after ? value.startsWith(shown) && value !== shown : value === shown;
  const isLater = after ? value.slice(1, -1).includes(shown) : value.slice(1).endsWith(shown);
  return (before ? isLater : isStart) ? text.slice(all.length) : undefined;
}

function skipPrimitive(text: string, value: unknown): Rest {
  if (typeof value === 'string') return skipString(text, value);
  if (typeof value === 'bigint') return skipText(text, `${value}n`);
  const [number] = /^-?\d[\d.]*(e[-+]\d+)?/.exec(text) ?? [];
  if (typeof value !== 'number' || number === undefined) return skipText(text, String(value));
  // A fraction may be rounded to three digits.
  return Math.abs(Number(number) - value) <= 0.000_501 ? text.slice(number.length) : undefined;
}

function skipKey(text: Rest, { kind, keys }: Collection, index: number): Rest {
  const key = keys[index];
  if (kind === 'map') return skipText(skipPreview(text, key), ' => ');
  if (key?.kind !== 'primitive') return text;
  // A long name is cut, and may contain a colon itself.
  const name = String(key.value);
  for (let length = name.length; length >= 0; length--) {
    const rest = skipText(text, `${name.slice(0, length)}${length < name.length ? '…' : ''}: `);
    if (rest !== undefined) return rest;
  }
  return undefined;
}

function skipItems(text: string, collection: Collection): Rest {
  const { kind, size, items } = collection;
  const closing = kind === 'list' ? ']' : '}';
  let rest = skipText(text, OPENINGS[kind]);
  for (let index = 0; index < size && rest !== undefined; index++) {
    if (index > 0) rest = skipText(rest, ', ');
    const afterCount = skipText(rest, `… ${size - index} more${closing}`);
    if (afterCount !== undefined) return afterCount;
    rest = skipPreview(skipKey(rest, collection, index), items[index]);
  }
  return skipText(rest, closing);
}

/** If a text starts with a true description of a value, returns the rest of the text. */
export function skipPreview(text: Rest, snapshot: Snapshot | undefined): Rest {
  if (text === undefined || !snapshot) return undefined;
  if (snapshot.kind === 'primitive') return skipPrimitive(text, snapshot.value);
  if (!('size' in snapshot)) return skipText(text, WORDS[snapshot.kind]);
  const { kind, size } = snapshot;
  const summaries = {
    list: `[${size} ${size === 1 ? 'item' : 'items'}]`,
    set: `Set(${size})`,
    map: `Map(${size})`,
    object: '{…}',
  };
  return skipText(text, summaries[kind]) ?? skipItems(text, snapshot);
}
