/** Each export is a global of the program. */
import { Buffer } from 'node:buffer';
// @ts-expect-error -- it is installed on demand
import * as shim from 'event-target-shim';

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
    // A character is written whole, or not at all.
    while (((bytes[written] ?? 0) & 0xc0) === 0x80) written--;
    target.set(bytes.subarray(0, written));
    return { read: target.toString('utf8', 0, written).length, written };
  }
}

export class TextDecoder {
  decode(bytes: ArrayBuffer | ArrayBufferView = new ArrayBuffer(0)): string {
    if (!ArrayBuffer.isView(bytes)) return Buffer.from(bytes).toString();
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString();
  }
}

export const btoa = (text: string): string => Buffer.from(text, 'latin1').toString('base64');
export const atob = (text: string): string => Buffer.from(text, 'base64').toString('latin1');
