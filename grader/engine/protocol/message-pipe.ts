import type { ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import type { Readable } from 'node:stream';
import type { HostMessage } from './messages.ts';
import { omitRepeatedCells } from './shared-cells.ts';

/**
 * The file descriptor on which a host (worker process) writes to its parent, one message per line.
 * Node's IPC won't do: it buffers a message of any size before the receiver can reject it.
 */
export const MESSAGE_PIPE = 5;

/** The size limit for one message, far above that of any result that a person would read. */
const MAX_MESSAGE_BYTES = 1 << 25;

const NEWLINE = 10;
const TOO_LARGE: HostMessage = { type: 'too-long' };

/** Serializes a message as one line. An oversized message becomes a `too-long` message. */
export function serializeHostMessage(message: HostMessage): string {
  let text = '';
  try {
    text = JSON.stringify(omitRepeatedCells(message));
  } catch (error) {
    // A RangeError means that the JSON exceeds V8's maximum string length.
    if (!(error instanceof RangeError)) throw error;
  }
  return `${text === '' || text.length > MAX_MESSAGE_BYTES ? JSON.stringify(TOO_LARGE) : text}\n`;
}

/** Sends a message to the parent. Call it only in a host. */
export function sendToParent(message: HostMessage): void {
  const line = Buffer.from(serializeHostMessage(message));
  for (let sent = 0; sent < line.length;) sent += fs.writeSync(MESSAGE_PIPE, line, sent);
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

/** Reads a host's unvalidated messages. Closes the pipe if a message exceeds the size limit. */
export function readMessages({ stdio }: ChildProcess, onMessage: (message: unknown) => void): void {
  const pipe = stdio.at(MESSAGE_PIPE) as Readable;
  let chunks: Buffer[] = [];
  let length = 0;
  pipe.on('data', (data: Buffer) => {
    let rest = data;
    for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
      const line = Buffer.concat([...chunks, rest.subarray(0, end)]);
      [chunks, length, rest] = [[], 0, rest.subarray(end + 1)];
      onMessage(parseJson(line.toString()));
    }
    chunks.push(rest);
    length += rest.length;
    if (length <= MAX_MESSAGE_BYTES) return;
    pipe.destroy();
    chunks = [];
    onMessage(TOO_LARGE);
  });
}
