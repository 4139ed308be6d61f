import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A client's watermark passes a finished intent only when the application forgets it.",
  killers: ['1d-kept-outcome'],
  rule: 'bounds-server-memory',
});

class Mutant extends DurableRpcClient {
  /** The sequence numbers of the intents that have finished, by name. */
  readonly #numbers = new Map<string, number>();

  protected override finish(intent: string, outcome: Result): void {
    const entry = this.findIntent(intent);
    if (entry?.status === 'unfinished') this.#numbers.set(intent, entry.number);
    super.finish(intent, outcome);
  }

  protected override watermark(to: NodeId): number {
    const kept = [...this.#numbers].filter(([intent]) => this.findIntent(intent));
    return Math.min(super.watermark(to), ...kept.map(([, number]) => number));
  }
}

export const start = startWithDurableClient(Mutant);
