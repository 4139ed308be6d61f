import type { Millis, Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { RegisterClientReply } from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';

export const declaration = defineMutant({
  mistake: 'A clerk picks its own ID, so a late duplicate of its registration reopens its session.',
  killers: ['4c-forgotten'],
  rule: 'exactly-once',
});

class Clerk extends KvClerk {
  protected override async register(deadline: Millis): Promise<void> {
    const args = { id: this.env.random() };
    const reply = await this.retryUntil(deadline, () =>
      this.env.rpc.call(this.targetId, 'RegisterClient', args, this.attemptOptions(deadline)),
    );
    if (reply?.status === 'ok') [this.clientId, this.sequenceNum] = [reply.clientId, 0];
  }
}

class Server extends KvServer {
  override start(): this {
    this.env.rpc.handle('ClientRequest', (request) => this.onClientRequest(request));
    this.env.rpc.handle('RegisterClient', (args) =>
      this.submit<RegisterClientReply>({ ...args, register: true }),
    );
    return this;
  }

  override apply(index: Index, command: Plain): Plain {
    return super.apply((command as { id?: number }).id ?? index, command);
  }
}

export const start = startWith({
  ...parts,
  createServer: (...args) => new Server(...args).start(),
  createClerk: (env, servers) => new Clerk(env, servers),
});
