/** Parts A, C, D and E. Implements a replica. You may change anything here and add files. */
import { todo, type Env, type NodeId, type Plain } from '#harness';
import { Copy } from './merge.ts';
import type { Replica } from './types.ts';

/** The cells (keys on `env.disk`) that survive a crash. Define whichever cells you need. */
type Cells = { state: Plain };

export function createReplica(env: Env<{}, Cells>, replicas: readonly NodeId[]): Replica {
  const copy = new Copy();

  function tellOthers(): void {
    todo('A1');
  }

  // TODO A2: periodically compare state with the other replicas to recover from lost messages.
  // TODO A3: restore the state from disk, and save each write before you confirm or show it.
  // TODO C1: return tokens, and return 'not-yet' if this replica is behind the client's token.
  // TODO C2: don't show a write until this replica has the writes that it depends on.
  // TODO D1: send a replica only the writes that it is missing.
  // TODO D2: batch writes into fewer messages, and have other replicas forward them.
  // TODO E1: deliver each write to all replicas in few hops and with few messages.
  return {
    read: (query) => ({ found: copy.find(query), token: null }),
    write(change) {
      copy.make(change);
      tellOthers();
      return { token: null };
    },
  };
}
