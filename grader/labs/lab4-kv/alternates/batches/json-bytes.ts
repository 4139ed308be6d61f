import type { Plain } from '#harness';

/** A value's size as JSON, in bytes: exact for ASCII, and an upper bound otherwise. */
export function countJsonBytes(value: Plain): number {
  const text = JSON.stringify(value);
  const others = text.replace(/[ -~]/g, '').length;
  return text.length + 2 * others;
}
