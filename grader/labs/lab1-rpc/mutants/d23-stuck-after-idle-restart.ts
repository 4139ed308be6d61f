import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client that restarts with only finished intents never starts a new one.',
  killers: ['1d-told-again'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  readonly #isRecovering =
    Object.keys(this.memory.intents).length > 0 && this.listUnfinished().length === 0;

  protected override startCall(intent: string): void {
    if (!this.#isRecovering) super.startCall(intent);
  }
}

export const start = startWithDurableClient(Mutant);
