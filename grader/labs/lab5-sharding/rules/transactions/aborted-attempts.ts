import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { parseClientRequest } from '#kit/lab4';
import { decisionKey } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, isFields, toText } from '../../../../kit/values.ts';
import { DirectoryStore } from '../../story/directory-store.ts';

/** One transaction ID. A call to `transact` uses a new one each time that it is aborted. */
type Attempt = {
  readonly id: string;
  readonly client: NodeId;
  readonly startedAt: Millis;
  /** The first request to record `abort` for it. */
  abort?: EventOf<'send'>;
};

/** Tracks the transactions that other clients abort, to tell a livelock from a blocked call. */
export class AbortedAttempts {
  readonly #directory = new DirectoryStore();
  /** By the key of their decision. */
  readonly #attempts = new Map<string, Attempt>();

  observe(event: TraceEvent): void {
    this.#directory.observe(event);
    if (event.type !== 'send' || !isFields(event.message)) return;
    const { node: client, message, at } = event;

    if (message['method'] === 'PrepareTransaction' && isFields(message['args'])) {
      const id = toText(message['args']['id']);
      const key = decisionKey(id);
      if (!this.#attempts.has(key)) this.#attempts.set(key, { id, client, startedAt: at });
    }

    const operation = parseClientRequest(message)?.args.operation;
    if (operation?.op !== 'cas' || operation.value !== 'abort') return;
    const attempt = this.#attempts.get(operation.key);
    if (attempt) attempt.abort ??= event;
  }

  /** Cites each request with which a different client has aborted a recent attempt of `client`. */
  findAborts(client: NodeId, since: Millis): Evidence[] {
    return [...this.#attempts].flatMap(([key, { id, abort, ...attempt }]) => {
      if (attempt.client !== client || attempt.startedAt < since) return [];
      if (!abort || abort.node === client || this.#directory.read(key) !== 'abort') return [];
      return [cite(abort, `asks the directory to abort ${client}'s transaction ${id}`)];
    });
  }
}
