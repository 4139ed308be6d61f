/**
 * Finds installs that drop a shard's state. Before step B3 no rule forbids them, but they can
 * explain why a different rule was violated.
 */
import type { TraceEvent } from '#harness';
import type { Shard } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import { parseStep } from '../../story/wire.ts';

export type Suspect = { readonly text: string; readonly evidence: Evidence };

export class EmptyInstalls {
  /** For each shard, the configuration number of its newest install. */
  readonly #newest = new Map<Shard, number>();
  readonly #suspects = new Map<Shard, Suspect>();

  observe(event: TraceEvent): void {
    if (event.type !== 'send') return;
    const step = parseStep(event.message);
    if (step?.method !== 'InstallShard') return;
    const { shard, num, state } = step.args;
    const newest = this.#newest.get(shard);
    // Only the first install for a configuration has any effect.
    if (newest !== undefined && num <= newest) return;
    this.#newest.set(shard, num);
    // A shard starts out empty, and a scenario may install an unused shard itself.
    if (state !== null || newest === undefined || event.forged) return;
    this.#suspects.set(shard, {
      text:
        `${event.node} told ${event.to} to install shard ${shard} as an empty shard, although it ` +
        'had an owner before. Where does the state in this InstallShard request come from?',
      evidence: cite(event, `sends ${formatStep(step)} with state: null`),
    });
  }

  /** Returns the last install that emptied this shard, if there was one. */
  find(shard: Shard): Suspect | undefined {
    return this.#suspects.get(shard);
  }
}
