/** If the answers of a shard contradict each other, a step of a move is often to blame. */
import type { EventOf, TraceEvent } from '#harness';
import type { Operation } from '#lab4';
import { shardOf, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import { parseStep } from '../../story/wire.ts';

/** More rows than this hide the answers themselves. */
const MAX_STEPS = 3;

type Arrival = { readonly shard: Shard; readonly evidence: Evidence };

export class StepEvidence {
  readonly #arrivals: Arrival[] = [];
  readonly #shards = new Map<number, Shard>();
  /** The shard of the call that ends now. */
  #shard: Shard | undefined;

  observe(event: TraceEvent): void {
    this.#shard = event.type === 'return' ? this.#shards.get(event.call) : undefined;
    if (event.type === 'deliver') this.#recordStep(event);
    if (event.type === 'invoke' && event.method === 'call')
      this.#shards.set(event.call, shardOf((event.args[1] as Operation).key));
  }

  #recordStep(event: EventOf<'deliver'>): void {
    const step = parseStep(event.message);
    if (!step) return;
    const evidence = cite(event, () => `receives ${formatStep(step)} from ${event.from}`);
    this.#arrivals.push({ shard: step.args.shard, evidence });
  }

  /** Adds the last steps that have reached a group between the first event of a proof and now. */
  addTo(events: readonly Evidence[]): readonly Evidence[] {
    const since = Math.min(...events.map(({ at }) => at));
    const steps = this.#arrivals
      .filter(({ shard, evidence }) => shard === this.#shard && evidence.at >= since)
      .slice(-MAX_STEPS);
    return [...events, ...steps.map(({ evidence }) => evidence)].toSorted((a, b) => a.at - b.at);
  }
}
