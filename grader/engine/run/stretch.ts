/** Samples a stretch (a window of events) of a run too long to repeat, to show what it loops on. */
import {
  defaultMessageName,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import type { MessageCount, Stretch } from '../../kit/lab-kit.ts';
import { formatInteger, formatMs } from '../../kit/values.ts';
import { TraceTail } from './trace-tail.ts';

/** The number of events in a sample. A timeline shows the last `STRETCH_ROWS` of them. */
const STRETCH_EVENTS = 1000;
export const STRETCH_ROWS = 20;
/** The event count at which the first sample ends. It doubles for each later sample. */
const FIRST_END = { usual: 20_000, traced: 4000 };
const MIN_REPEATS = 10;
const MAX_KINDS = 4;
const MAX_NAME_LENGTH = 60;

/** A storm: no call returns, and a message repeats faster than any heartbeat would. */
export const isStorm = ({ period, answers }: Stretch): boolean => period < 8 && answers === 0;

/** The sampler's view of the simulator. */
export type SampledRun = { countEvents(): number; countEventsLeft(): number; now(): Millis };

type Tally = {
  readonly kind: 'sent' | 'saved' | 'slept';
  readonly name: string;
  readonly node: NodeId;
  readonly to: NodeId;
  /** Holds the stack as an Error, because formatting it is slow and few are ever read. */
  readonly place: Error;
  readonly ms: Millis;
};

/** The node with the most frequent action, a description, and the stack of its last occurrence. */
export type BusiestNode = { readonly node: NodeId; readonly text: string; readonly stack: string };

const nameMessage = (message: Plain): string =>
  defaultMessageName(message, '', '')
    .replace(/^rpc-reply /, 'replies to ')
    .replace(/^rpc /, '')
    .slice(0, MAX_NAME_LENGTH);

/** Groups tallies by key, largest group first. */
function groupBy(tallies: readonly Tally[], key: (tally: Tally) => string): [Tally, ...Tally[]][] {
  const groups = new Map<string, [Tally, ...Tally[]]>();
  for (const tally of tallies)
    if (!groups.get(key(tally))?.push(tally)) groups.set(key(tally), [tally]);
  return [...groups.values()].toSorted((a, b) => b.length - a.length);
}

export class StretchSampler {
  /** The most recent completed sample. */
  latest: Stretch | undefined;
  readonly #run: SampledRun;
  readonly #onStretch: ((stretch: Stretch) => void) | undefined;
  readonly #tail = new TraceTail(STRETCH_ROWS);
  #end: number;
  #from: Millis | undefined;
  #events: TraceEvent[] = [];
  #tallies: Tally[] = [];
  /** Where the program requested the current effect, which may have been deferred. */
  #asked: Error | undefined;

  /** @param isTraced whether this is a rerun for a report, in which sampling may cost more */
  constructor(run: SampledRun, isTraced: boolean, onStretch?: (stretch: Stretch) => void) {
    this.#end = FIRST_END[isTraced ? 'traced' : 'usual'];
    this.#run = run;
    this.#onStretch = onStretch;
  }

  #isOpen(): boolean {
    const [count, left] = [this.#run.countEvents(), this.#run.countEventsLeft()];
    if (left >= 2 * STRETCH_EVENTS && count > this.#end) {
      while (count > this.#end) this.#end *= 2;
      const ended = this.#from !== undefined && this.close();
      if (ended) this.#onStretch?.(ended);
    }
    // Near the event limit, only the last events matter.
    if (
      left >= STRETCH_EVENTS &&
      (left < 2 * STRETCH_EVENTS || count <= this.#end - STRETCH_EVENTS)
    ) {
      if (this.#from !== undefined) this.#forget();
      return false;
    }
    this.#from ??= this.#run.now();
    return true;
  }

  #forget(): void {
    [this.#from, this.#events, this.#tallies] = [undefined, [], []];
  }

  readonly bindEffect = (perform: () => void): (() => void) => {
    if (this.#from === undefined) return perform;
    const place = new Error('here');
    return () => {
      this.#asked = place;
      perform();
      this.#asked = undefined;
    };
  };

  readonly observe = (event: TraceEvent): void => {
    if (!this.#isOpen()) return event.type === 'fault' ? this.#tail.observe(event) : undefined;
    this.#events.push(event);
    if (event.type === 'save') this.#count({ kind: 'saved', node: event.node });
    if (event.type === 'send' && !event.forged)
      this.#count({
        kind: 'sent',
        node: event.node,
        to: event.to,
        name: nameMessage(event.message),
      });
  };

  readonly observeSleep = (node: NodeId, ms: Millis): void => {
    if (this.#isOpen()) this.#count({ kind: 'slept', node, ms });
  };

  #count(tally: Pick<Tally, 'kind' | 'node'> & Partial<Tally>): void {
    this.#tallies.push({
      name: '',
      to: '',
      ms: 0,
      ...tally,
      place: this.#asked ?? new Error('here'),
    });
  }

  /** The busiest node in the current sample, or undefined if no node did anything. */
  get busiestNode(): BusiestNode | undefined {
    // If a node sends and sleeps equally often, its messages are more informative.
    const tallies = this.#tallies.toSorted((a, b) => +(b.kind === 'sent') - +(a.kind === 'sent'));
    const [most] = groupBy(tallies, ({ kind, node }) => `${kind} ${node}`);
    const last = most?.at(-1);
    if (!most || !last) return undefined;
    const { kind, node, place } = last;
    const what = `${formatInteger(most.length)} ${kind === 'sent' ? 'messages' : 'times'}`;
    const longest = most.reduce((ms, one) => Math.max(ms, one.ms), 0);
    const bound = kind === 'slept' ? `, never longer than ${formatMs(longest)}` : '';
    const recent = formatInteger(STRETCH_EVENTS);
    const text = `${node} ${kind} ${what} in the last ${recent} events${bound}`;
    return { node, text, stack: place.stack ?? '' };
  }

  /** Ends the current sample and returns it. */
  close(): Stretch {
    const first = this.#events.length - STRETCH_ROWS;
    for (const [i, event] of this.#events.entries())
      if (i >= first || event.type === 'fault') this.#tail.observe(event);
    const sent = this.#tallies.filter(({ kind }) => kind === 'sent');
    const kinds = groupBy(sent, ({ name }) => name)
      .slice(0, MAX_KINDS)
      .map((alike): MessageCount => {
        const { name, place } = alike.at(-1) ?? alike[0];
        const nodes = [...new Set(alike.map(({ node }) => node))].toSorted();
        return { name, nodes, count: alike.length, stack: place.stack ?? '' };
      });
    const ms = this.#run.now() - (this.#from ?? this.#run.now());
    const [busiest = []] = groupBy(sent, ({ node, to, name }) => `${node} ${to} ${name}`);
    const period = busiest.length < MIN_REPEATS ? Number.MAX_VALUE : ms / busiest.length;
    const answers = this.#events.filter(({ type }) => type === 'return').length;
    this.latest = { ms, messages: sent.length, period, answers, kinds, tail: this.#tail.events };
    this.#forget();
    return this.latest;
  }
}
