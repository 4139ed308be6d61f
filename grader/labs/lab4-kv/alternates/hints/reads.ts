/** A server whose reads bypass the log. */
import { deferred, type Millis, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  CreateServer,
  Replica,
  ServerEnv,
} from '../../../../../labs/lab4-kv/types.ts';
import { KvServer } from './server.ts';

/** A session read carries the highest index that its clerk has seen. */
export type IndexedRequest = ClientRequestArgs & { seen?: Index };
export type IndexedReply = ClientRequestReply & { lastApplied?: Index };

const NO_OP = 'no-op';
const RPC_TIMEOUT: Millis = 700;
const APPLY_TIMEOUT: Millis = 1000;

class ReadIndexServer extends KvServer {
  declare readonly replica: Required<Replica>;
  readonly env: ServerEnv;
  readonly others: readonly NodeId[];

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    super(env, servers, createRaft);
    this.env = env;
    this.others = servers.filter((server) => server !== env.id);
    env.rpc.handle('ReadIndex', async () => ({ index: (await this.ownReadIndex()) ?? null }));
  }

  override apply(index: Index, command: Plain): Plain {
    return command === NO_OP ? null : super.apply(index, command);
  }

  override async onClientRequest(request: IndexedRequest): Promise<IndexedReply> {
    const reply = await this.answer(request);
    return { ...reply, lastApplied: this.replica.lastApplied };
  }

  async answer(request: IndexedRequest): Promise<ClientRequestReply> {
    const { operation, seen } = request;
    if (operation.op !== 'get') return super.onClientRequest(request);
    if (seen !== undefined) {
      if (this.replica.lastApplied >= seen)
        return { status: 'ok', answer: this.peek(operation.key) };
      await this.ownReadIndex();
      return { status: 'unknown' };
    }
    const index = (await this.ownReadIndex()) ?? (await this.leadersReadIndex());
    if (index === undefined) return { status: 'unknown' };
    await Promise.race([this.replica.waitUntilApplied(index), this.env.sleep(APPLY_TIMEOUT)]);
    if (this.replica.lastApplied < index) return { status: 'unknown' };
    return { status: 'ok', answer: this.peek(operation.key) };
  }

  /** A new leader has no read index until it has committed an entry, so it submits a no-op. */
  async ownReadIndex(): Promise<Index | undefined> {
    const index = await this.replica.readIndex();
    if (index !== undefined) return index;
    await this.replica.submit(NO_OP);
    return this.replica.readIndex();
  }

  leadersReadIndex(): Promise<Index | undefined> {
    const first = deferred<Index | undefined>();
    const calls = this.others.map(async (server) => {
      const reply = await this.env.rpc.call(server, 'ReadIndex', {}, { timeout: RPC_TIMEOUT });
      if (reply !== undefined && reply.index !== null) first.resolve(reply.index);
    });
    void Promise.all(calls).then(() => first.resolve(undefined));
    return first.promise;
  }
}

export const createReadIndexServer: CreateServer = (env, servers, createRaft) =>
  new ReadIndexServer(env, servers, createRaft);
