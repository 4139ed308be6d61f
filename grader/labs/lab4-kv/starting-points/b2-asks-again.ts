/** Before step B2: clerks retry, but requests have no client ID or sequence number. */
import { startWith, type Parts } from '../../../../labs/lab4-kv/node.ts';
import type { ClientRequestArgs } from '../../../../labs/lab4-kv/types.ts';
import { partsWithCopies } from './b3-executes-copies.ts';
import { NamesItself } from './c3-keeps-all-sessions.ts';

class AsksAgain extends NamesItself {
  protected override request({ operation }: ClientRequestArgs, deadline: number) {
    return super.request({ operation }, deadline);
  }
}

export const partsWithoutSessions: Parts = {
  ...partsWithCopies,
  createClerk: (env, servers) => new AsksAgain(env, servers),
};

export const start = startWith(partsWithoutSessions);
