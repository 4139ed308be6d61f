import { unpack } from '../../../class/queue/wire.ts';
import { isSince, JOB_ADDRESS, QUEUE_SECRET } from './recording.ts';

/** Reads a recorded queue job. Those of 1.4.0 have no signature to verify. */
export function readQueueJob(release: string, text: string) {
  const packed = JSON.parse(text);
  if (isSince(release, '1.5.0')) return unpack(packed, JOB_ADDRESS, QUEUE_SECRET);
  return JSON.parse(Buffer.from(packed.base64, 'base64').toString());
}
