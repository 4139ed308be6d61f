/**
 * Starting point for step D2: intents are saved before requests are sent, but not loaded after a
 * restart.
 */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { Memory } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { otherParts } from './d1-no-durable-client.ts';
import { OutcomesInAVariable } from './d3-outcomes-in-a-variable.ts';

class DoesNotLoad extends OutcomesInAVariable {
  protected override loadMemory(): Memory {
    return { name: this.createClientId(), nextNumber: 1, intents: {} };
  }
}

export const start = startWith({
  ...otherParts,
  createDurableClient: (env) => new DoesNotLoad(env),
});
