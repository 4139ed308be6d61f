/**
 * Jobs and results travel as base64. PostgreSQL refuses JSON with U+0000 or half a surrogate pair,
 * and the files and errors of students may have both.
 */

type Packed = { readonly base64: string };

export const pack = (value: unknown): Packed => ({
  base64: Buffer.from(JSON.stringify(value)).toString('base64'),
});

/** Undefined for what `pack` has not made. */
export function unpack(packed: unknown): unknown {
  try {
    const { base64 } = packed as Packed;
    return JSON.parse(Buffer.from(base64, 'base64').toString());
  } catch {
    return undefined;
  }
}
