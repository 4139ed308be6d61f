/**
 * A correct program that sends as much as the contract allows. It retries early, sends extra notes
 * and replies, and saves more often than it needs to.
 */
import type { Millis, NodeId, Plain } from '#harness';
import { startWith } from '../../../../../labs/lab1-rpc/node.ts';
import {
  isMessage,
  type ClientEnv,
  type RequestMessage,
} from '../../../../../labs/lab1-rpc/types.ts';
import { RpcClient } from '../../../../../solutions/lab1-rpc/client.ts';
import { DurableRpcClient } from '../../../../../solutions/lab1-rpc/durable-client.ts';
import { parts } from '../../../../../solutions/lab1-rpc/index.ts';
import { AtMostOnceServer } from '../../../../../solutions/lab1-rpc/server.ts';

/**
 * Returns the delay before a retry. The first three requests go out within a millisecond, and the
 * rest stay just under the limit of 40 requests in nine seconds.
 */
const choosePause = (attempt: number, jitter: number): Millis =>
  attempt < 2 ? 0.2 : 240 + 60 * jitter;

/** Announces each message with a note, and sends each reply twice. */
function withNotes<E extends Pick<ClientEnv, 'net'>>(env: E): E {
  const send = (to: NodeId, message: Plain): void => {
    env.net.send(to, { kind: 'note', extra: 'next' });
    env.net.send(to, message);
    if (isMessage(message) && message.kind === 'reply') env.net.send(to, message);
  };
  return { ...env, net: { send, receive: env.net.receive.bind(env.net) } };
}

class Client extends RpcClient {
  protected override nextPause(attempt: number, _timeout: Millis, jitter: number): Millis {
    return choosePause(attempt, jitter);
  }
}

class DurableClient extends DurableRpcClient {
  protected override nextPause(attempt: number, _timeout: Millis, jitter: number): Millis {
    return choosePause(attempt, jitter);
  }
}

/** Writes to disk on every request, and caches the results of reads as well as writes. */
class Server extends AtMostOnceServer {
  protected override receiveRequest(request: RequestMessage, from: NodeId): void {
    this.env.disk.save({ memory: this.loadMemory() });
    super.receiveRequest(request, from);
  }

  protected override isRead(): boolean {
    return false;
  }
}

export const start = startWith({
  ...parts,
  createClient: (env) => new Client(withNotes(env)),
  createServer: (env, service) => new Server(withNotes(env), service).serve(),
  createDurableClient: (env) => {
    const client = new DurableClient(withNotes(env));
    client.resumeUnfinished();
    return client;
  },
});
