import type { NodeId, Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client sends the first request before it saves the intent.',
  killers: ['1d-saved-first', '1d-intent', '1d-storm'],
  rule: 'intent-before-request',
});

class Mutant extends DurableRpcClient {
  protected override saveAndStart(intent: string, to: NodeId, method: string, args: Plain): void {
    this.memory = this.withNewIntent(intent, to, method, args);
    this.startCall(intent);
    this.save(this.memory);
  }
}

export const start = startWithDurableClient(Mutant);
