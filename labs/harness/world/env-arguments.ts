/** Validates and copies the arguments that a program passes to its `Env`. */
import { MAX_DATAGRAM, MAX_RPC, type Plain } from '../env.ts';
import { formatValue } from '../data/format-value.ts';
import { NotPlainError } from '../data/not-plain-error.ts';
import { pack, type PackedValue } from '../data/plain.ts';

/** Describes an argument without running any of its code. */
function describeArgument(value: unknown): string {
  if (typeof value === 'string') return `the string ${formatValue(value, 40)}`;
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Promise) return 'a promise';
  return Array.isArray(value) ? 'an array' : 'an object';
}

/** Formats the message for a wrong argument. `name` is the function, such as `net.send`. */
export const describeMisuse = (name: string, expected: string, value: unknown): string =>
  `env.${name} expects ${expected}, but got ${describeArgument(value)}`;

/** Validates a datagram when it is sent, so that errors point to the line that sent it. */
export const packDatagram = (message: unknown): PackedValue =>
  pack(message, 'message', MAX_DATAGRAM);

/** Validates an RPC request or reply, allowing one datagram's worth of envelope. */
export const packMessage = (message: unknown): PackedValue =>
  pack(message, 'message', MAX_RPC + MAX_DATAGRAM);

/** Limits for `env.trace`: the message length in characters, and the details' size in bytes. */
export const MAX_LINE_LENGTH = 2000;
const MAX_DETAILS = 65_536;

/**
 * Copies the details of `env.trace`. A print must not fail a run, so oversized details are omitted,
 * and those that aren't plain data, such as a Map or an undefined field, become text.
 */
export function packDetails(details: object): Plain {
  try {
    const { value, bytes } = pack(details, 'details');
    return bytes > MAX_DETAILS ? `(${bytes} bytes of details omitted)` : value;
  } catch {
    return formatValue(details, MAX_LINE_LENGTH);
  }
}

export type PackedCells = readonly (readonly [cell: string, packed: PackedValue | undefined])[];

/** Validates a save's *cells* (keys on disk) before any is written. `undefined` deletes a cell. */
export function packCells(cells: object): PackedCells {
  if (typeof cells !== 'object' || cells === null)
    throw new TypeError(
      describeMisuse('disk.save', 'an object that maps cell names to values', cells),
    );
  return Object.getOwnPropertyNames(cells).map((cell) => {
    const field = Object.getOwnPropertyDescriptor(cells, cell) ?? {};
    if (!('value' in field)) throw new NotPlainError(`cell ${cell}`, 'a getter');
    if (cell === '__proto__') throw new NotPlainError('a cell', 'named __proto__');
    return [cell, field.value === undefined ? undefined : pack(field.value, `cell ${cell}`)];
  });
}
