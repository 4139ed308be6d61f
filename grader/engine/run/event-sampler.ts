/**
 * Periodically samples the events of a very long run, so that a report can show what the program
 * keeps repeating without having to run it again.
 */
import {
  defaultMessageName,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import { groupBy } from '../../util/group-by.ts';
import type { MessageCount, EventSample } from '../../kit/lab-kit.ts';
import { formatInteger, formatMs } from '../../kit/values.ts';
import { TraceTail } from './trace-tail.ts';

/** The number of events in a sample. A timeline shows the last `SAMPLE_ROWS` of them. */
const SAMPLE_EVENTS = 1000;
export const SAMPLE_ROWS = 20;
/** The event count at which the first sample ends. It doubles for each later sample. */
const FIRST_WINDOW_END = { usual: 20_000, traced: 4000 };
/** A message must repeat this many times before its `period` (mean interval) is computed. */
const MIN_REPEATS = 10;
const MAX_KINDS = 4;
const MAX_NAME_LENGTH = 60;

/** A message that repeats at shorter intervals than this is too frequent to be a heartbeat. */
const STORM_PERIOD_MS = 8;

/** A message storm: one message repeats rapidly, and no call returns (`answers` counts returns). */
export const isStorm = ({ period, answers }: EventSample): boolean =>
  period < STORM_PERIOD_MS && answers === 0;

export type SampledRun = { countEvents(): number; countEventsLeft(): number; now(): Millis };

/** One send, save or sleep by a node. */
type Action = {
  readonly kind: 'sent' | 'saved' | 'slept';
  readonly name: string;
  readonly node: NodeId;
  readonly to: NodeId;
  readonly ms: Millis;
};

/** The node that repeats an action most often, with a summary and the action's latest stack. */
export type BusiestNode = { readonly node: NodeId; readonly text: string; readonly stack: string };

const identifyAction = ({ kind, node, name }: Action): string => `${kind} ${node} ${name}`;

const nameMessage = (message: Plain): string =>
  defaultMessageName(message, '', '')
    .replace(/^rpc-reply /, 'replies to ')
    .replace(/^rpc /, '')
    .slice(0, MAX_NAME_LENGTH);

/** Groups actions by key, largest group first. */
const groupActions = (list: readonly Action[], toKey: (action: Action) => string) =>
  [...groupBy(list, toKey).values()].toSorted((a, b) => b.length - a.length);

export class EventSampler {
  latest: EventSample | undefined;
  readonly #run: SampledRun;
  readonly #onSample: ((sample: EventSample) => void) | undefined;
  readonly #tail = new TraceTail(SAMPLE_ROWS);
  #windowEnd: number;
  #startedAt: Millis | undefined;
  #answers = 0;
  #actions: Action[] = [];
  /**
   * Where each action was last requested. Formatting a stack is slow and most are never read, so
   * these are Errors. Keep no more than these, because an Error holds on to the data being saved.
   */
  readonly #callSites = new Map<string, Error>();
  /** Where the program requested the current send or save, which may have been deferred. */
  #callSite: Error | undefined;

  /** @param isTraced whether this is a rerun for a report, which starts sampling earlier */
  constructor(run: SampledRun, isTraced: boolean, onSample?: (sample: EventSample) => void) {
    this.#windowEnd = FIRST_WINDOW_END[isTraced ? 'traced' : 'usual'];
    this.#run = run;
    this.#onSample = onSample;
  }

  /** Starts or ends a sample when it's due. Returns whether one is being taken. */
  #updateWindow(): boolean {
    const [count, remaining] = [this.#run.countEvents(), this.#run.countEventsLeft()];
    if (remaining >= 2 * SAMPLE_EVENTS && count > this.#windowEnd) {
      while (count > this.#windowEnd) this.#windowEnd *= 2;
      const sample = this.#startedAt !== undefined && this.close();
      if (sample) this.#onSample?.(sample);
    }
    // Sample only just before `#windowEnd` or, near the run's event limit, just before that limit.
    if (
      remaining >= SAMPLE_EVENTS &&
      (remaining < 2 * SAMPLE_EVENTS || count <= this.#windowEnd - SAMPLE_EVENTS)
    ) {
      if (this.#startedAt !== undefined) this.#reset();
      return false;
    }
    this.#startedAt ??= this.#run.now();
    return true;
  }

  #reset(): void {
    [this.#startedAt, this.#answers, this.#actions] = [undefined, 0, []];
    this.#callSites.clear();
  }

  /** Wraps a send or save so that it remembers its call site. */
  readonly bindEffect = (perform: () => void): (() => void) => {
    if (this.#startedAt === undefined) return perform;
    const callSite = new Error('here');
    return () => {
      this.#callSite = callSite;
      perform();
      this.#callSite = undefined;
    };
  };

  readonly observe = (event: TraceEvent): void => {
    if (event.type === 'say') return this.#tail.observe(event);
    if (!this.#updateWindow())
      return event.type === 'fault' ? this.#tail.observe(event) : undefined;
    this.#tail.observe(event);
    if (event.type === 'return') this.#answers++;
    if (event.type === 'save') this.#record({ kind: 'saved', node: event.node });
    if (event.type === 'send' && !event.forged)
      this.#record({
        kind: 'sent',
        node: event.node,
        to: event.to,
        name: nameMessage(event.message),
      });
  };

  /** A sleep that is exempt from the limit on events is never blamed for reaching that limit. */
  observeSleep(node: NodeId, ms: Millis, isExempt: boolean): void {
    if (this.#updateWindow() && !isExempt) this.#record({ kind: 'slept', node, ms });
  }

  #record(fields: Pick<Action, 'kind' | 'node'> & Partial<Action>): void {
    const action = { name: '', to: '', ms: 0, ...fields };
    this.#actions.push(action);
    this.#callSites.set(identifyAction(action), this.#callSite ?? new Error('here'));
  }

  #findStack(action: Action): string {
    return this.#callSites.get(identifyAction(action))?.stack ?? '';
  }

  /** The busiest node in the current sample, or undefined if no node did anything. */
  get busiestNode(): BusiestNode | undefined {
    // Put sends first, so that they win a tie: they are more informative than sleeps or saves.
    const actions = this.#actions.toSorted((a, b) => +(b.kind === 'sent') - +(a.kind === 'sent'));
    const [busiest] = groupActions(actions, ({ kind, node }) => `${kind} ${node}`);
    const lastAction = busiest?.at(-1);
    if (!busiest || !lastAction) return undefined;
    const { kind, node } = lastAction;
    const amount = `${formatInteger(busiest.length)} ${kind === 'sent' ? 'messages' : 'times'}`;
    const longestSleep = busiest.reduce((ms, action) => Math.max(ms, action.ms), 0);
    const sleepNote = kind === 'slept' ? `, never longer than ${formatMs(longestSleep)}` : '';
    const sampleSize = formatInteger(SAMPLE_EVENTS);
    const text = `${node} ${kind} ${amount} in the last ${sampleSize} events${sleepNote}`;
    return { node, text, stack: this.#findStack(lastAction) };
  }

  close(): EventSample {
    const sent = this.#actions.filter(({ kind }) => kind === 'sent');
    const kinds = groupActions(sent, ({ name }) => name)
      .slice(0, MAX_KINDS)
      .map((group): MessageCount => {
        const last = group.at(-1) ?? group[0];
        const nodes = [...new Set(group.map(({ node }) => node))].toSorted();
        return { name: last.name, nodes, count: group.length, stack: this.#findStack(last) };
      });
    const ms = this.#run.now() - (this.#startedAt ?? this.#run.now());
    const [repeats = []] = groupActions(sent, ({ node, to, name }) => `${node} ${to} ${name}`);
    const period = repeats.length < MIN_REPEATS ? Number.MAX_VALUE : ms / repeats.length;
    const answers = this.#answers;
    this.latest = {
      ms,
      messages: sent.length,
      period,
      answers,
      kinds,
      tail: this.#tail.finish().tail,
    };
    this.#reset();
    return this.latest;
  }
}
