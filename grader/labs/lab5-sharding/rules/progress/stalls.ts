/** Describes how far a stalled migration got, to explain violations that other rules detect. */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import type { ShardMove } from '../../story/map-tracker.ts';
import type { RunFacts, SentStep } from '../facts/run-facts.ts';

export type Stall = {
  readonly node: NodeId;
  readonly text: string;
  readonly events: readonly Evidence[];
};

export class Stalls {
  readonly #facts: RunFacts;
  /** The latest request for each step, by method, shard and configuration number. */
  readonly #lastSteps = new Map<string, SentStep>();
  readonly #crashes = new Map<NodeId, EventOf<'crash'>>();

  constructor(facts: RunFacts) {
    this.#facts = facts;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'crash') this.#crashes.set(event.node, event);
  }

  recordStep(step: SentStep): void {
    this.#lastSteps.set(`${step.method} ${step.args.shard} ${step.args.num}`, step);
  }

  /** Describes a stalled migration, and blames the last node that worked on it. */
  describeMove(move: ShardMove): Stall {
    const { shard, num, from, to } = move;
    const { map, writers } = this.#facts;
    const frozenAt = map.doneAt('FreezeShard', move);
    const next = from === null || frozenAt !== undefined ? 'InstallShard' : 'FreezeShard';
    const tried = this.#lastSteps.get(`${next} ${shard} ${num}`);
    const last = tried ?? this.#lastSteps.get(`FreezeShard ${shard} ${num}`);
    const writer = writers.get(num);
    const node = last?.from ?? writer?.node ?? map.newest.groups[to]?.[0] ?? to;
    const crash = this.#crashes.get(node);
    const hasCrashed = crash && crash.at >= (last?.at ?? writer?.at ?? 0);
    const sentences = [
      `Configuration ${num} moves shard ${shard} ${from ? `from ${from} ` : ''}to ${to},`,
      `but ${to} has not confirmed an install.`,
      frozenAt !== undefined && `${from} froze the shard at ${formatMs(frozenAt)}.`,
      tried
        ? `The last ${next} for this move was sent at ${formatMs(tried.at)}.`
        : `No node has sent ${next} for this move.`,
      hasCrashed && `${node} crashed at ${formatMs(crash.at)}.`,
    ];
    const events = [
      writer,
      last && cite(last.event, `sends ${formatStep(last)} to ${last.to}`),
      hasCrashed ? cite(crash, 'crashes') : undefined,
    ];
    return {
      node,
      text: sentences.filter(Boolean).join(' '),
      events: events.filter((one) => !!one),
    };
  }
}
