/** Starting point for step C1: the server caches results only in memory. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { InMemoryServer } from '../mutants/c3-memory-in-a-variable.ts';
import { laterParts } from './a1-skeleton.ts';
import { createClient } from './c2-keeps-all.ts';

export const start = startWith({
  ...laterParts,
  createClient,
  createServer: (env, service) => new InMemoryServer(env, service).serve(),
});
