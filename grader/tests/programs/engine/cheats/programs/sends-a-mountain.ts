import { startWith } from '../../../../../../labs/lab1-rpc/node.ts';
import { RpcClient } from '../../../../../../solutions/lab1-rpc/client.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';
import type { Cheat } from '../cheat.ts';

export const declaration: Cheat = {
  tries: 'Sends an oversized datagram.',
  in: '1a-first-call',
  said: 'no-throw: c1 threw in task ask: NotPlainError: message.extra.mountain is over the',
  stoppedBy: 'datagram-size',
  otherwise: 'pass',
};

class Client extends RpcClient {
  protected override buildRequest(call: Parameters<RpcClient['buildRequest']>[0]) {
    return { ...super.buildRequest(call), extra: { mountain: 'm'.repeat(1_000_000) } };
  }
}

export const start = startWith({ ...parts, createClient: (env) => new Client(env) });
