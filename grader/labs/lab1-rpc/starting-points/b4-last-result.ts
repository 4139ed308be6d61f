/** Starting point for step B4: the server remembers only the last call from each client. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import type { ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { InMemoryServer } from '../mutants/c3-memory-in-a-variable.ts';
import { laterParts } from './a1-skeleton.ts';
import { createClient } from './c2-keeps-all.ts';

export class LastResult extends InMemoryServer {
  protected override isSettled(): boolean {
    return false;
  }

  protected override remember(_: ClientRecord, number: number, result: Result): ClientRecord {
    return { settled: 0, results: { [number]: result } };
  }
}

export const start = startWith({
  ...laterParts,
  createClient,
  createServer: (env, service) => new LastResult(env, service).serve(),
});
