/** Before step D2: reads bypass the log, but only the leader answers them. */
import type { Index } from '#lab3';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { createClerk } from '../../../../solutions/lab4-kv/kv-clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';

class OnlyLeadersRead extends ReadIndexServer {
  protected override findReadIndex(): Promise<Index | undefined> {
    return this.askRaft();
  }
}

export const start = startWith({
  ...parts,
  createClerk,
  createReadIndexServer: (env, servers, createRaft) =>
    new OnlyLeadersRead(env, servers, createRaft).start(),
});
