/** Helpers that start the solution with one of its classes replaced by a mutant's. */
import { startWith, type Start } from '../../../../../labs/lab1-rpc/node.ts';
import type { RpcClient } from '../../../../../solutions/lab1-rpc/client.ts';
import type { DurableRpcClient } from '../../../../../solutions/lab1-rpc/durable-client.ts';
import { parts } from '../../../../../solutions/lab1-rpc/index.ts';
import type { Payments } from '../../../../../solutions/lab1-rpc/payments.ts';
import type { SealedNet } from '../../../../../solutions/lab1-rpc/sealed-net.ts';
import type { AtMostOnceServer } from '../../../../../solutions/lab1-rpc/server.ts';

export const startWithClient = (Client: typeof RpcClient): Start =>
  startWith({ ...parts, createClient: (env) => new Client(env) });

export const startWithServer = (Server: typeof AtMostOnceServer): Start =>
  startWith({ ...parts, createServer: (env, service) => new Server(env, service).serve() });

export const startWithPayments = (Books: typeof Payments): Start =>
  startWith({
    ...parts,
    putPayment: (books, payment, memo) => new Books().put(books, payment, memo),
  });

export function startWithDurableClient(Client: typeof DurableRpcClient): Start {
  const createDurableClient = (env: ConstructorParameters<typeof Client>[0]) => {
    const client = new Client(env);
    client.resumeUnfinished();
    return client;
  };
  return startWith({ ...parts, createDurableClient });
}

export const startWithSealedNet = (Net: typeof SealedNet): Start =>
  startWith({ ...parts, sealedNet: (net, self, keys) => new Net(net, self, keys) });
