import path from 'node:path';
import { hashText } from '#harness';

/** It has the digests of the solution of a lab in this clone; the tests in `correct/` check it. */
export const findDigestFile = (lab: string): string =>
  path.join(import.meta.dirname, 'digests', `${lab}.txt`);

export const formatDigests = (rows: readonly { id: string; digests?: string }[]): string =>
  rows.map(({ id, digests = '' }) => `${id} ${hashText(digests).toString(36)}\n`).join('');
