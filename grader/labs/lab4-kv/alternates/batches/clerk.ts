import type { NodeId } from '#harness';
import {
  DEADLINE,
  type CallOptions,
  type Clerk,
  type ClerkEnv,
  type ClientRequestArgs,
  type CreateClerk,
  type Operation,
  type Outcome,
} from '../../../../../labs/lab4-kv/types.ts';
import { Question } from './question.ts';

type Identity = { readonly clientId: string; calls: number };

const UNKNOWN: Outcome = { status: 'unknown' };

/** Tries the server that answered last, then falls back to sending to all servers at once. */
class KvClerk implements Clerk {
  readonly #env: ClerkEnv;
  readonly #servers: readonly NodeId[];
  #favourite: NodeId | undefined;
  #identity: Identity | undefined;

  constructor(env: ClerkEnv, servers: readonly NodeId[]) {
    this.#env = env;
    this.#servers = servers;
  }

  async call(operation: Operation, { within = DEADLINE }: CallOptions = {}): Promise<Outcome> {
    const question = new Question(this.#env);
    const timeOver = this.#env.sleep(within).then(() => UNKNOWN);
    const outcome = await Promise.race([this.#findAnswer(question, operation), timeOver]);
    question.end();
    return outcome;
  }

  async #findAnswer(question: Question, operation: Operation): Promise<Outcome> {
    const identity = this.#identity ?? (await this.#register(question));
    if (!identity || question.isOver) return UNKNOWN;
    this.#identity = identity;
    const session = { clientId: identity.clientId, sequenceNum: ++identity.calls };
    const args: ClientRequestArgs = { operation, session };
    const found = await question.ask(this.#servers, this.#favourite, async (server, timeout) => {
      const reply = await this.#env.rpc.call(server, 'ClientRequest', args, { timeout });
      // Drop the expired session even if this call has timed out, so the next call registers.
      if (reply?.status === 'session-expired' && this.#identity === identity)
        this.#identity = undefined;
      return reply;
    });
    if (found?.reply.status !== 'ok' || question.isOver) return UNKNOWN;
    this.#favourite = found.server;
    return { status: 'ok', answer: found.reply.answer };
  }

  async #register(question: Question): Promise<Identity | undefined> {
    const found = await question.ask(this.#servers, this.#favourite, (server, timeout) =>
      this.#env.rpc.call(server, 'RegisterClient', {}, { timeout }),
    );
    if (found?.reply.status !== 'ok') return undefined;
    this.#favourite = found.server;
    return { clientId: found.reply.clientId, calls: 0 };
  }
}

export const createClerk: CreateClerk = (env, servers) => new KvClerk(env, servers);
