/** Sends a request to all servers and waits for a majority. All three parts use this. */
import {
  deferred,
  type Args,
  type Env,
  type Method,
  type Millis,
  type NodeId,
  type Protocol,
  type Reply,
} from '#harness';

/** A rejection, with the higher ballot that the server has promised. It ends the round. */
export type Refusal = { readonly refused: number };

export const isRefusal = (reply: unknown): reply is Refusal =>
  typeof reply === 'object' && reply !== null && 'refused' in reply;

const FIRST_RETRY: Millis = 120;
/** Without a cap, a server would keep sleeping long after a long outage has ended. */
const MAX_RETRY: Millis = 500;

/** One request to all servers. Even a late reply counts only toward its own round. */
export type Round<P extends Protocol<P>, M extends Method<P>> = {
  readonly method: M;
  readonly args: Args<P, M>;
  readonly needed: number;
  /** Keyed by server, so that a duplicate reply counts once. */
  readonly replies: Map<NodeId, Reply<P, M>>;
  readonly finish: (replies: readonly Reply<P, M>[]) => void;
};

export class Quorum<P extends Protocol<P>> {
  protected readonly env: Env<P>;
  protected readonly servers: readonly NodeId[];
  private readonly handlers: P;

  /** @param handlers this server's RPC handlers, which must be synchronous */
  constructor(env: Env<P>, servers: readonly NodeId[], handlers: P) {
    this.env = env;
    this.servers = servers;
    this.handlers = handlers;
    for (const method of Object.keys(handlers) as Method<P>[])
      env.rpc.handle(method, (args) => this.askSelf(method, args));
  }

  /** Any two majorities share a server. */
  get majority(): number {
    return Math.floor(this.servers.length / 2) + 1;
  }

  /**
   * Returns the replies from a quorum, or those received up to the first rejection. This server
   * handles the request first, so anything it saves is on disk before the request is sent.
   */
  async ask<M extends Method<P>>(
    method: M,
    args: Args<P, M>,
    needed = this.majority,
  ): Promise<readonly Reply<P, M>[]> {
    const { promise, resolve } = deferred<readonly Reply<P, M>[]>();
    const round: Round<P, M> = { method, args, needed, replies: new Map(), finish: resolve };
    this.askFirst(round);
    for (let wait = FIRST_RETRY; !this.isOver(round); wait = this.backOff(wait)) {
      this.send(round);
      await Promise.race([promise, this.env.sleep(wait)]);
    }
    return promise;
  }

  protected askFirst<M extends Method<P>>(round: Round<P, M>): void {
    this.count(round, this.env.id, this.askSelf(round.method, round.args));
  }

  protected backOff(wait: Millis): Millis {
    return Math.min(2 * wait, MAX_RETRY);
  }

  protected send<M extends Method<P>>(round: Round<P, M>): void {
    for (const server of this.servers)
      if (!round.replies.has(server)) void this.askOne(round, server);
  }

  private async askOne<M extends Method<P>>(round: Round<P, M>, server: NodeId): Promise<void> {
    const reply = await this.env.rpc.call(server, round.method, round.args);
    if (reply !== undefined) this.count(round, server, reply);
  }

  protected count<M extends Method<P>>(round: Round<P, M>, from: NodeId, reply: Reply<P, M>): void {
    round.replies.set(from, reply);
    if (this.isOver(round)) round.finish([...round.replies.values()]);
  }

  private isOver<M extends Method<P>>({ replies, needed }: Round<P, M>): boolean {
    return replies.size >= needed || [...replies.values()].some(isRefusal);
  }

  private askSelf<M extends Method<P>>(method: M, args: Args<P, M>): Reply<P, M> {
    return this.handlers[method](args) as Reply<P, M>;
  }
}
