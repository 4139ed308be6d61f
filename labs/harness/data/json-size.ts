/**
 * Returns the size in UTF-8 JSON, minus one byte, of `unit`, the UTF-16 code unit at `text[i]`.
 * Call it only for a unit that is non-ASCII or that JSON escapes.
 */
export function extraJsonBytes(text: string, i: number, unit: number): number {
  if (unit < 0x20)
    return unit === 8 || unit === 9 || unit === 10 || unit === 12 || unit === 13 ? 1 : 5;
  if (unit < 0x80) return 1; // A quote or a backslash.
  if (unit < 0x800) return 1;
  if (unit < 0xd800 || unit > 0xdfff) return 2;
  // Each half of a surrogate pair accounts for two bytes. A lone surrogate is escaped.
  const other = unit < 0xdc00 ? text.charCodeAt(i + 1) : text.charCodeAt(i - 1);
  const paired =
    unit < 0xdc00 ? other >= 0xdc00 && other <= 0xdfff : other >= 0xd800 && other < 0xdc00;
  return paired ? 1 : 5;
}

/** The length of an integer in decimal, including any minus sign. */
export function countDigits(value: number): number {
  let count = value < 0 ? 2 : 1;
  for (let rest = Math.abs(value); rest >= 10; rest = Math.floor(rest / 10)) count++;
  return count;
}
