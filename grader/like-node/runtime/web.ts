/** `Buffer` and web APIs for `--like-node`. Each export becomes a global. */
import { Buffer } from 'node:buffer';
// @ts-expect-error -- it is installed on demand
import * as shim from 'event-target-shim';
import { refuse } from './life.ts';

export { Buffer };
export const { Event, EventTarget } = shim as typeof globalThis;

export class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: string, options?: { detail?: unknown; cancelable?: boolean }) {
    super(type, options);
    this.detail = options?.detail ?? null;
  }
}

export class TextEncoder {
  encode = (text = ''): Uint8Array => new Uint8Array(Buffer.from(text));

  encodeInto(text: string, { buffer, byteOffset, length }: Uint8Array): object {
    const target = Buffer.from(buffer, byteOffset, length);
    const bytes = this.encode(text);
    let written = Math.min(bytes.length, length);
    // Don't split a multibyte character.
    while (((bytes[written] ?? 0) & 0xc0) === 0x80) written--;
    target.set(bytes.subarray(0, written));
    return { read: target.toString('utf8', 0, written).length, written };
  }
}

/**
 * Matches an incomplete UTF-8 sequence at the end of a chunk. Decode the chunk as Latin-1 first.
 */
const PARTIAL_CHARACTER = /([\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/;
type DecoderOptions = { fatal?: boolean; ignoreBOM?: boolean } | undefined;

/** Decodes UTF-8. With any other encoding, throws on input that might decode differently. */
export class TextDecoder {
  readonly #label: string;
  readonly #options: DecoderOptions;
  #pending: Uint8Array = Buffer.alloc(0);
  #isAtStart = true;

  constructor(label = 'utf-8', options?: DecoderOptions) {
    [this.#label, this.#options] = [label, options];
  }

  decode(
    input: ArrayBuffer | ArrayBufferView = new ArrayBuffer(0),
    options?: { stream?: boolean },
  ): string {
    const { buffer, byteOffset, byteLength } = ArrayBuffer.isView(input)
      ? input
      : Buffer.from(input);
    const bytes = Buffer.concat([this.#pending, Buffer.from(buffer, byteOffset, byteLength)]);
    if (!/utf-?8/i.test(this.#label)) {
      const extendsAscii = !/utf-16|ucs-2|unicode|2022/i.test(this.#label);
      if (bytes.some((byte) => byte > 127 || !extendsAscii)) refuse(`Decoding ${this.#label}`)();
    }
    const tail = options?.stream ? bytes.toString('latin1', bytes.length - 3) : '';
    const end = bytes.length - (PARTIAL_CHARACTER.exec(tail)?.[0].length ?? 0);
    const text = bytes.toString('utf8', 0, end);
    const skipsBom = this.#isAtStart && !this.#options?.ignoreBOM;
    this.#pending = bytes.subarray(end);
    this.#isAtStart = !options?.stream || (this.#isAtStart && end === 0);
    if (this.#options?.fatal && text.includes('\uFFFD') && Buffer.from(text).compare(bytes, 0, end))
      throw new TypeError('The encoded data was not valid for encoding utf-8');
    return skipsBom ? text.replace(/^\uFEFF/, '') : text;
  }
}

export const btoa = (text: string): string => Buffer.from(text, 'latin1').toString('base64');
export const atob = (text: string): string => Buffer.from(text, 'base64').toString('latin1');
