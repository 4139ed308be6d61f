/**
 * Given. An example server that executes every request it receives, so a duplicate request is
 * executed a second time.
 */
import type { NodeId } from '#harness';
import {
  isMessage,
  type RequestMessage,
  type Result,
  type ServerEnv,
  type Service,
} from './types.ts';

export function createAtLeastOnceServer(env: ServerEnv, service: Service): void {
  // After you copy this function into server.ts, these steps remain:
  // TODO B2: cache the result of each call.
  // TODO B3: recognize a duplicate that arrives while the call is in progress.
  // TODO B4: support many pending calls per client.
  // TODO C1: save books and results together.
  // TODO C2: forget old results.
  env.net.receive((message, from) => {
    if (isMessage(message) && message.kind === 'request')
      env.spawn('answer', () => answer(message, from));
  });

  async function answer({ id, method, args }: RequestMessage, from: NodeId): Promise<void> {
    const reply = (result: Result) => env.net.send(from, { kind: 'reply', id, result });
    if (!service.offers(method)) return reply({ status: 'refused', reason: 'no-such-method' });
    const step = await service.begin(method, args); // other requests may arrive meanwhile
    // Don't await between the load and the save,
    const { books, value } = step(env.disk.load('books') ?? service.initial);
    env.disk.save({ books });
    // or this save could overwrite the changes made by a different call.
    reply({ status: 'ok', value });
  }
}
