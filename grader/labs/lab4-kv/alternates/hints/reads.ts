/** Part D (challenge): a server whose reads bypass the log. */
import { deferred, type Millis, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { KvServer } from './server.ts';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  CreateServer,
  Key,
  Replica,
  ServerEnv,
  Submitted,
} from '../../../../../labs/lab4-kv/types.ts';

/** A session read carries the highest index that its clerk has seen. */
export type IndexedRequest = ClientRequestArgs & { seen?: Index };
export type IndexedReply = ClientRequestReply & { lastApplied?: Index };

const NO_OP = 'no-op';
/** A follower's read may use up both timeouts, and must still get a reply within 2 seconds. */
const RPC_TIMEOUT: Millis = 700;
const APPLY_TIMEOUT: Millis = 1000;

/** Part D tests this server, while parts A to C test the one in server.ts. */
class ReadIndexServer extends KvServer {
  /** Our replica has all of the interface's optional members. */
  declare readonly replica: Required<Replica>;
  pendingNoOp: Promise<Submitted> | undefined;
  readonly env: ServerEnv;
  readonly peers: readonly NodeId[];

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    super(env, servers, createRaft);
    this.env = env;
    this.peers = servers.filter((server) => server !== env.id);
    env.rpc.handle('ReadIndex', async () => ({ index: (await this.askRaft()) ?? null }));
  }

  override async onClientRequest(request: IndexedRequest): Promise<IndexedReply> {
    const reply = await this.answer(request);
    return { ...reply, lastApplied: this.replica.lastApplied };
  }

  async answer(request: IndexedRequest): Promise<ClientRequestReply> {
    const { operation, seen } = request;
    if (operation.op !== 'get') return super.onClientRequest(request);
    if (seen !== undefined) return this.readLocally(operation.key, seen);
    return this.read(operation.key);
  }

  /** Answers a session read, unless the clerk has seen a later state than this server's. */
  async readLocally(key: Key, seen: Index): Promise<ClientRequestReply> {
    if (this.replica.lastApplied >= seen) return { status: 'ok', answer: this.peek(key) };
    // After a restart, every server may stay behind until the leader commits a no-op.
    await this.askRaft();
    return { status: 'unknown' };
  }

  /** Answers with a value that reflects every write acknowledged before the read arrived. */
  async read(key: Key): Promise<ClientRequestReply> {
    const index = (await this.askRaft()) ?? (await this.askPeers());
    if (index === undefined) return { status: 'unknown' };
    await Promise.race([this.replica.waitUntilApplied(index), this.env.sleep(APPLY_TIMEOUT)]);
    if (this.replica.lastApplied < index) return { status: 'unknown' };
    return { status: 'ok', answer: this.peek(key) };
  }

  /** Returns a read index if this server is the leader. */
  async askRaft(): Promise<Index | undefined> {
    const index = await this.replica.readIndex();
    if (index !== undefined) return index;
    // A new leader has no read index until it has committed an entry in its term.
    this.pendingNoOp ??= this.replica.submit(NO_OP).finally(() => {
      this.pendingNoOp = undefined;
    });
    await this.pendingNoOp;
    return this.replica.readIndex();
  }

  /** Returns the first read index that another server sends, or undefined if none does. */
  askPeers(): Promise<Index | undefined> {
    const first = deferred<Index | undefined>();
    const ask = async (peer: NodeId): Promise<void> => {
      const reply = await this.env.rpc.call(peer, 'ReadIndex', {}, { timeout: RPC_TIMEOUT });
      if (reply !== undefined && reply.index !== null) first.resolve(reply.index);
    };
    this.env.spawn('ask for a read index', async () => {
      await Promise.all(this.peers.map(ask));
      first.resolve(undefined); // This has no effect if an index has arrived.
    });
    return first.promise;
  }

  override apply(index: Index, command: Plain): Plain {
    return command === NO_OP ? null : super.apply(index, command);
  }
}

export const createReadIndexServer: CreateServer = (env, servers, createRaft) =>
  new ReadIndexServer(env, servers, createRaft);
