import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader treats two pending puts as duplicates if their `key:value` strings are equal.',
  killers: ['4a-many-at-once'],
  rule: 'answers-after-commit',
});

class Mutant extends KvServer {
  readonly #open = new Map<string, Promise<ClientRequestReply>>();

  protected override onClientRequest(request: ClientRequestArgs): Promise<ClientRequestReply> {
    const { operation, session } = request;
    if (operation.op !== 'put' || session) return super.onClientRequest(request);
    const name = `${operation.key}:${operation.value}`;
    const reply =
      this.#open.get(name) ?? super.onClientRequest(request).finally(() => this.#open.delete(name));
    this.#open.set(name, reply);
    return reply;
  }
}

export const start = startWithServer(Mutant);
