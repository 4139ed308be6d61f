/** Starting point for step B2: calls have IDs, and the server is a copy of the given one. */
import { createAtLeastOnceServer } from '../../../../labs/lab1-rpc/at-least-once-server.ts';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { laterParts } from './a1-skeleton.ts';
import { createClient } from './c2-keeps-all.ts';

export const start = startWith({
  ...laterParts,
  createClient,
  createServer: createAtLeastOnceServer,
});
