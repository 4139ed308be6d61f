/** A frame between real nodes is a 4-byte length followed by that many bytes of JSON. */

const HEADER_BYTES = 4;

export function encodeFrame(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const frame = Buffer.allocUnsafe(HEADER_BYTES + length);
  frame.writeUInt32BE(length);
  frame.write(text, HEADER_BYTES);
  return frame;
}

/** Reassembles frames from arbitrary chunks of a TCP stream. */
export class FrameReader {
  readonly #maxBytes: number;
  readonly #onFrame: (text: string) => void;
  #chunks: Buffer[] = [];
  #bytes = 0;
  /** The length of the next header or body, in bytes. */
  #needed = HEADER_BYTES;
  #hasHeader = false;

  constructor(maxBytes: number, onFrame: (text: string) => void) {
    this.#maxBytes = maxBytes;
    this.#onFrame = onFrame;
  }

  /** Calls `onFrame` for each completed frame. @throws RangeError if one exceeds `maxBytes` */
  read(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#needed) return;
    let rest = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    while (rest.length >= this.#needed) {
      const part = rest.subarray(0, this.#needed);
      rest = rest.subarray(this.#needed);
      if (this.#hasHeader) this.#onFrame(part.toString());
      this.#needed = this.#hasHeader ? HEADER_BYTES : part.readUInt32BE();
      this.#hasHeader = !this.#hasHeader;
      if (this.#needed > this.#maxBytes) throw new RangeError(`frame too long: ${this.#needed}`);
    }
    this.#chunks = rest.length > 0 ? [rest] : [];
    this.#bytes = rest.length;
  }
}
