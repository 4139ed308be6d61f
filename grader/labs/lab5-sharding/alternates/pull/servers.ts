import type { Millis, NodeId } from '#harness';

/** After this long, assume that the server has crashed, is unreachable, or has no majority. */
export const REPLY_TIMEOUT: Millis = 400;

/** The servers of one Raft cluster, with a guess at which is the leader. */
export class Servers {
  readonly names: readonly NodeId[];
  #turn = 0;

  constructor(names: readonly NodeId[]) {
    this.names = names;
  }

  /** The presumed leader. `skip` moves on to the next server. */
  get favourite(): NodeId {
    return this.names[this.#turn % this.names.length] ?? '';
  }

  skip(): void {
    this.#turn++;
  }

  /** Asks each server once, until one replies `ok`. */
  async ask<R extends { readonly status: string }>(
    send: (server: NodeId, options: { readonly timeout: Millis }) => Promise<R | undefined>,
  ): Promise<Extract<R, { status: 'ok' }> | undefined> {
    const first = this.names.indexOf(this.favourite);
    for (const server of [...this.names.slice(first), ...this.names.slice(0, first)]) {
      const reply = await send(server, { timeout: REPLY_TIMEOUT });
      if (reply?.status === 'ok') return reply as Extract<R, { status: 'ok' }>;
      if (server === this.favourite) this.skip();
    }
    return undefined;
  }
}
