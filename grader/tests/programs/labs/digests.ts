import path from 'node:path';
import { hashText } from '#harness';

/** The file with a lab solution's expected digests, which the tests in `digests/` check. */
export const findDigestFile = (lab: string): string =>
  path.join(import.meta.dirname, 'digests', `${lab}.txt`);

export const formatDigests = (rows: readonly { id: string; digests?: string }[]): string =>
  rows.map(({ id, digests = '' }) => `${id} ${hashText(digests).toString(36)}\n`).join('');
