import type { Plain } from '../env.ts';
import { countDigits, extraJsonBytes } from './json-size.ts';
import { className, NotPlainError } from './not-plain-error.ts';
import { mixBits } from './random.ts';

/**
 * A validated, frozen copy of plain (JSON-like) data, with its size as UTF-8 JSON and a content
 * hash that doesn't depend on key order. Created by `pack`.
 */
export type PackedValue = { readonly value: Plain; readonly bytes: number; readonly hash: number };

/** The nesting limit, which prevents a stack overflow. */
const MAX_DEPTH = 200;
/** The limit on the number of values, which keeps the copy from exhausting memory. */
const MAX_PARTS = 100_000;

/** The constructor returns its argument, which lets a subclass add private fields to any object. */
class ReturnOverride {
  constructor(value: object) {
    return value;
  }
}

/**
 * Caches a copy's size and hash in a private field on the copy. Programs can't see or forge the
 * field, and it is about ten times cheaper than a WeakMap.
 */
class PackedStamp extends ReturnOverride {
  readonly #packed: PackedValue;

  constructor(copy: object, packed: PackedValue) {
    super(copy);
    this.#packed = packed;
  }

  static of(value: object): PackedValue | undefined {
    return #packed in value ? value.#packed : undefined;
  }
}

/** The initial hash, then a tag per type, so that 3, "3" and true hash differently. */
const START = 0x2545f491;
const TRUE = 0x6c62272e;
const FALSE = 0x07bb0142;
const NULL = 0x62b82175;
const INTEGER = 0x1ce4e5b9;
const FRACTION = 0x4a7c15f3;
const ARRAY = 0x3c6ef372;
const OBJECT = 0x5be0cd19;

/** Detects a getter without calling it. Captured at load time so that programs can't replace it. */
const lookupGetter = Reflect.get(Object.prototype, '__lookupGetter__') as (
  key: PropertyKey,
) => unknown;

/** Copies, measures and hashes a value in a single traversal. */
class Packer {
  bytes = 0;
  hash = START;
  #parts = 0;
  readonly #limit: number;
  readonly #root: string; // The value's name in error messages.
  readonly #isParsed: boolean; // Parsed JSON is exempt from `MAX_DEPTH` and `MAX_PARTS`.
  /** The path from the root to the current value: its keys and its ancestors. */
  readonly #keys: (string | number)[] = [];
  readonly #ancestors: object[] = [];

  constructor(root: string, limit: number, isParsed = false) {
    this.#root = root;
    this.#limit = limit;
    this.#isParsed = isParsed;
  }

  #path(depth = this.#keys.length): string {
    const formatKey = (key: string | number): string =>
      typeof key === 'string' && /^[A-Za-z_$][\w$]*$/.test(key)
        ? `.${key}`
        : `[${JSON.stringify(key)}]`;
    return this.#root + this.#keys.slice(0, depth).map(formatKey).join('');
  }

  #reject(what: string, advice?: string): never {
    throw new NotPlainError(this.#path(), what, advice);
  }

  #addToHash(n: number): void {
    this.hash = Math.imul(this.hash ^ n, 0x01000193) ^ (this.hash >>> 15);
  }

  #addBytes(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes > this.#limit)
      this.#reject(
        `over the message size limit of ${this.#limit} bytes`,
        'All fields count. Does one keep growing? Split a message only if the protocol allows it.',
      );
  }

  #addString(text: string): void {
    const { length } = text;
    let bytes = length + 2; // Includes the quotes.
    if (bytes > this.#limit) this.#addBytes(bytes); // Throws before scanning a huge string.
    let h = this.hash;
    for (let i = 0; i < length; i++) {
      const unit = text.charCodeAt(i);
      if (unit < 0x20 || unit === 0x22 || unit === 0x5c || unit >= 0x80)
        bytes += extraJsonBytes(text, i, unit);
      h = Math.imul(h ^ unit, 0x01000193);
    }
    this.hash = h ^ (h >>> 15) ^ length;
    this.#addBytes(bytes);
  }

  #addNumber(value: number): void {
    if (value === (value | 0)) {
      this.#addToHash(INTEGER);
      this.#addToHash(value);
      this.#addBytes(countDigits(value));
      return;
    }
    if (!Number.isFinite(value))
      this.#reject(String(value), 'Numbers must be finite. Which calculation produced this one?');
    this.#addToHash(FRACTION);
    this.#addString(String(value));
    this.bytes -= 2; // `#addString` counted quotes, which a number doesn't have.
  }

  pack(value: unknown): Plain {
    if (++this.#parts > MAX_PARTS && !this.#isParsed)
      this.#reject(
        `over the limit of ${MAX_PARTS} values in total`,
        'An object that is referenced several times counts each time.',
      );
    switch (typeof value) {
      case 'string':
        this.#addString(value);
        return value;
      case 'number':
        this.#addNumber(value);
        // Normalize -0 to 0, as JSON would.
        return value === 0 ? 0 : value;
      case 'boolean':
        this.#addToHash(value ? TRUE : FALSE);
        this.#addBytes(value ? 4 : 5);
        return value;
      case 'object':
        if (value !== null) return this.#packStructure(value);
        this.#addToHash(NULL);
        this.#addBytes(4);
        return null;
      case 'undefined':
        return this.#reject(
          'undefined',
          "Find out why. Leave it out only if its type says that it's optional.",
        );
      default:
        return this.#reject(`a ${typeof value}`);
    }
  }

  #packStructure(value: object): Plain {
    const cached = PackedStamp.of(value);
    if (cached) {
      this.#addToHash(cached.hash);
      this.#addBytes(cached.bytes);
      return cached.value;
    }
    if (this.#ancestors.length >= MAX_DEPTH && !this.#isParsed) this.#rejectTooDeep();
    this.#ancestors.push(value);
    // Each subtree gets its own hash and size, so that it never needs to be packed again.
    const { bytes: bytesBefore, hash: parentHash } = this;
    this.hash = START;
    const copy = Array.isArray(value) ? this.#packArray(value) : this.#packObject(value);
    // Stamp before freezing, since a frozen object may reject even a new private field.
    const packed = { value: copy, bytes: this.bytes - bytesBefore, hash: this.hash };
    void new PackedStamp(copy as object, packed);
    Object.freeze(copy);
    this.#ancestors.pop();
    this.hash = parentHash;
    this.#addToHash(packed.hash);
    return copy;
  }

  /** Throws at the depth limit. If the cause is a cycle, the error says where it is. */
  #rejectTooDeep(): never {
    const cycle = this.#ancestors.findIndex((obj, depth) => this.#ancestors.indexOf(obj) < depth);
    if (cycle < 0)
      this.#reject(
        `nested more than ${MAX_DEPTH} levels deep`,
        'Does each new value wrap the previous one? Store a long sequence as an array.',
      );
    const targetDepth = this.#ancestors.indexOf(this.#ancestors[cycle] as object);
    const what = `a circular reference to ${this.#path(targetDepth)}`;
    throw new NotPlainError(this.#path(cycle), what, 'Refer to the object by an ID instead.');
  }

  #packArray(value: readonly unknown[]): Plain {
    if (Object.getPrototypeOf(value) !== Array.prototype)
      this.#reject(`an instance of ${className(value)}`);
    const { length } = value;
    this.#addToHash(ARRAY);
    this.#addToHash(length);
    this.#addBytes(length > 1 ? length + 1 : 2); // Two brackets and the commas.
    const copy: Plain[] = [];
    for (let i = 0; i < length; i++) {
      const item = this.#readItem(value, i);
      // Fast path for long arrays of already packed items, such as logs.
      const cached = typeof item === 'object' && item !== null ? PackedStamp.of(item) : undefined;
      if (cached) {
        copy.push(cached.value);
        this.#addToHash(cached.hash);
        this.#addBytes(cached.bytes);
      } else {
        this.#keys.push(i);
        copy.push(this.pack(item));
        this.#keys.pop();
      }
    }
    return copy;
  }

  #packObject(value: object): Plain {
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype !== Object.prototype && prototype !== null)
      this.#reject(`an instance of ${className(value)}`);
    const names = Object.getOwnPropertyNames(value);
    if (Object.getOwnPropertySymbols(value).length > 0) this.#reject('an object with a symbol key');
    const copy: Record<string, Plain> = {};
    // Two braces, a colon per field, and the commas between fields.
    this.#addBytes(names.length > 0 ? 2 * names.length + 1 : 2);
    let fieldHashSum = 0;
    for (const name of names) {
      if (name === '__proto__') this.#reject('an object with a field named __proto__');
      this.#keys.push(name);
      this.hash = START;
      this.#addString(name);
      copy[name] = this.pack(this.#readField(value, name));
      this.#keys.pop();
      // Addition is commutative, so field order doesn't affect the hash.
      fieldHashSum = (fieldHashSum + mixBits(this.hash)) | 0;
    }
    this.hash = OBJECT;
    this.#addToHash(names.length);
    this.#addToHash(fieldHashSum);
    return copy;
  }

  /** Like `#readField`, but avoids property descriptors, which are slow for arrays. */
  #readItem(value: readonly unknown[], i: number): unknown {
    if (lookupGetter.call(value, i) !== undefined) this.#rejectItem(i, 'a getter');
    const item = value[i];
    if (item === undefined && !Object.hasOwn(value, i)) this.#rejectItem(i, 'a hole in an array');
    return item;
  }

  #rejectItem(i: number, what: string): never {
    this.#keys.push(i);
    return this.#reject(what);
  }

  /** Reads a field through its descriptor, so that a getter is detected but never called. */
  #readField(value: object, key: string): unknown {
    const descriptor = Object.getOwnPropertyDescriptor(value, key);
    if (descriptor && !('value' in descriptor)) return this.#reject('a getter');
    if (descriptor && !descriptor.enumerable) return this.#reject('a non-enumerable property');
    return descriptor?.value;
  }
}

/**
 * Makes a deeply frozen copy of plain data, without calling any getters. Already packed values are
 * reused, so they keep their identity across the network, the disk and the monitors.
 * @param path the name of the value in error messages
 * @param limit the maximum size as JSON, in bytes
 * @throws NotPlainError with the path of the offending field
 */
export function pack(value: unknown, path: string, limit = Number.MAX_SAFE_INTEGER): PackedValue {
  if (typeof value === 'object' && value !== null) {
    const cached = PackedStamp.of(value);
    if (cached && cached.bytes <= limit) return cached;
  }
  try {
    const packer = new Packer(path, limit);
    const copy = packer.pack(value);
    const packed = typeof copy === 'object' && copy !== null ? PackedStamp.of(copy) : undefined;
    return packed ?? { value: copy, bytes: packer.bytes, hash: packer.hash };
  } catch (error) {
    // Rethrow, or the recursive frames would push the caller out of the stack trace.
    throw error instanceof NotPlainError ? error.withFreshStack() : error;
  }
}

/** Like `pack`, but returns only the frozen copy. */
export function copyPlain(value: unknown, path: string): Plain {
  return pack(value, path).value;
}

/**
 * Makes a frozen copy of JSON read from a socket or disk. No limits apply, because the data was
 * validated when it was written and can't contain cycles.
 */
export const copyParsed = (value: Plain): Plain => new Packer('', Infinity, true).pack(value);
