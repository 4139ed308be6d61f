/** A store that is as eager and chatty as the contract allows. */
import { deferred, type Millis, type NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type * as Lab from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer, SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { LogReplica } from '../../../../../solutions/lab4-kv/replica.ts';
import { ForwardingServer } from '../../mutants/shared/forwarding-server.ts';

/** Takes a snapshot after every entry. A leader proposes a no-op every 100 ms. */
class EagerReplica extends LogReplica {
  protected override isSnapshotDue(): boolean {
    return true;
  }

  protected override async watchTerm(): Promise<void> {
    this.env.spawn('watch the term', () => super.watchTerm());
    for (;;) await this.env.sleep(100).then(() => void this.submit(null));
  }
}

const createReplica: Lab.CreateReplica = (env, servers, createRaft, machine) =>
  new EagerReplica(env, servers, createRaft, {
    apply: (index, command) => (command === null ? null : machine.apply(index, command)),
    snapshot: () => machine.snapshot(),
    restore: (data) => machine.restore(data),
  });

/** Registers as soon as it exists, sends each request to all servers, and retries after 100 ms. */
class EagerClerk extends SessionClerk {
  constructor(env: Lab.ClerkEnv, servers: readonly NodeId[]) {
    super(env, servers);
    env.spawn('register', async () => {
      for (const id of servers) {
        const reply = await env.rpc.call(id, 'RegisterClient', {}, { timeout: 100 });
        if (reply?.status === 'ok') return void (this.clientId ??= reply.clientId);
      }
    });
  }

  protected override request(
    args: Lab.ClientRequestArgs,
    deadline: Millis,
  ): Promise<Lab.ClientRequestReply | undefined> {
    const { promise, resolve } = deferred<Lab.ClientRequestReply | undefined>();
    const replies = this.servers.map(async (_, i) => {
      this.target = i;
      const reply = await super.request(args, deadline);
      if (reply?.status === 'ok' || reply?.status === 'session-expired') resolve(reply);
    });
    return Promise.race([promise, Promise.all(replies).then(() => undefined)]);
  }

  protected override attemptOptions(deadline: Millis): { timeout: Millis } {
    return { timeout: Math.min(100, Math.max(0, deadline - this.env.now())) };
  }
}

const halves = { createReplica, kv: parts.kv };

export const start = startWith({
  ...parts,
  createReplica,
  createServer: (...args) => new ForwardingServer(...args, halves).start(),
  createReadIndexServer: (...args) => new ReadIndexServer(...args, halves).start(),
  createClerk: (env, servers) => new EagerClerk(env, servers),
});
