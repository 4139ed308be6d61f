/**
 * Starting point for step D3: a restarted client retries with the old IDs, even for finished calls.
 */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { otherParts } from './d1-no-durable-client.ts';
import { ForgetsNothing } from './d4-forgets-nothing.ts';

export class OutcomesInAVariable extends ForgetsNothing {
  readonly #outcomes = new Map<string, Result>();

  protected override finish(intent: string, outcome: Result): void {
    this.#outcomes.set(intent, outcome);
    this.resolveWaiting(intent, outcome);
  }

  override outcome(intent: string): Promise<Result> {
    const known = this.#outcomes.get(intent);
    return known ? Promise.resolve(known) : super.outcome(intent);
  }
}

export const start = startWith({
  ...otherParts,
  createDurableClient: (env) => {
    const client = new OutcomesInAVariable(env);
    client.resumeUnfinished();
    return client;
  },
});
