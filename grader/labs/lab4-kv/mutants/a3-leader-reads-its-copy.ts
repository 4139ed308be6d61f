import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import type { CreateRaft, Raft } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  ServerEnv,
} from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader answers reads from its own copy.',
  killers: ['4a-deposed-reader'],
  rule: 'fresh-answers',
});

/** Lets handlers ask Raft whether this server is the leader. The answer may be stale. */
export class ServerWithRaft extends KvServer {
  readonly #raft: Raft | undefined;

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    let raft: Raft | undefined;
    super(env, servers, (...args) => (raft = createRaft(...args)));
    this.#raft = raft;
  }

  protected get believesToLead(): boolean {
    return this.#raft?.status().isLeader === true;
  }
}

class Mutant extends ServerWithRaft {
  protected override async onClientRequest(
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply> {
    const { operation } = request;
    if (operation.op !== 'get' || !this.believesToLead) return super.onClientRequest(request);
    return { status: 'ok', answer: this.peek(operation.key) };
  }
}

export const start = startWithServer(Mutant);
