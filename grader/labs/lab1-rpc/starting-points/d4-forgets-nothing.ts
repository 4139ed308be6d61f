/** Starting point for step D4: outcomes survive a restart, but `forget` isn't implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { otherParts } from './d1-no-durable-client.ts';

export class ForgetsNothing extends DurableRpcClient {
  protected override watermark(): number {
    return 0;
  }

  override forget(): void {
    todo('D4');
  }
}

export const start = startWith({
  ...otherParts,
  createDurableClient: (env) => {
    const client = new ForgetsNothing(env);
    client.resumeUnfinished();
    return client;
  },
});
