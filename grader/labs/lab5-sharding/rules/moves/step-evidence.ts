/** Adds migration steps to failure reports, since a bad migration often explains a wrong result. */
import type { EventOf, Plain, TraceEvent } from '#harness';
import type { Operation } from '#lab4';
import { shardOf, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { formatStep } from '../../story/labels.ts';
import { parseStep, parseStepReply, type StepRequest } from '../../story/wire.ts';
import { EmptyInstalls, type Suspect } from './empty-installs.ts';

/** How many recent steps a proof cites. More would crowd out the calls that show the violation. */
const MAX_STEPS = 3;

type Arrival = { readonly step: StepRequest; readonly evidence: Evidence };
type Handover = {
  readonly step: StepRequest;
  readonly state: Plain;
  readonly event: EventOf<'send'>;
};

const sizeOf = ({ state }: Handover): number => JSON.stringify(state).length;

export class StepEvidence {
  readonly #arrivals: Arrival[] = [];
  readonly #handovers: Handover[] = [];
  readonly #emptyInstalls = new EmptyInstalls();
  readonly #shards = new Map<number, Shard>();
  /** The shard accessed by the `call` or `ask` that just returned. Otherwise undefined. */
  #shard: Shard | undefined;
  /** Whether the call went through a clerk. If not, the proof cites only suspicious steps. */
  #isClerkCall = false;

  observe(event: TraceEvent): void {
    this.#shard = event.type === 'return' ? this.#shards.get(event.call) : undefined;
    this.#isClerkCall = event.type === 'return' && event.method === 'call';
    this.#emptyInstalls.observe(event);
    if (event.type === 'deliver') this.#recordStep(event);
    if (event.type === 'send') this.#recordHandover(event);
    if (event.type === 'invoke' && (event.method === 'call' || event.method === 'ask'))
      this.#shards.set(event.call, shardOf((event.args[1] as Operation).key));
  }

  #recordStep(event: EventOf<'deliver'>): void {
    const step = parseStep(event.message);
    if (!step) return;
    const evidence = cite(event, () => `receives ${formatStep(step)} from ${event.from}`);
    this.#arrivals.push({ step, evidence });
  }

  #recordHandover(event: EventOf<'send'>): void {
    const { call, reply } = parseStepReply(event.message) ?? {};
    if (!reply?.state) return;
    const step = this.#arrivals.findLast((one) => one.step.call === call)?.step;
    if (step) this.#handovers.push({ step, state: reply.state, event });
  }

  /** Finds a reply to a freeze, or an install, that may explain why the shard has lost data. */
  findSuspect(): Suspect | undefined {
    const handovers = this.#handovers.filter(({ step }) => step.args.shard === this.#shard);
    for (const [i, handover] of handovers.entries()) {
      const text = this.#describeProblem(handover, handovers.slice(0, i));
      const row = `hands over a state for ${formatStep(handover.step)}`;
      if (text) return { text, evidence: cite(handover.event, row) };
    }
    return this.#shard === undefined ? undefined : this.#emptyInstalls.find(this.#shard);
  }

  #describeProblem(handover: Handover, earlier: readonly Handover[]): string | undefined {
    const { step, event } = handover;
    const first = earlier.find((one) => one.step.args.num === step.args.num);
    if (first && sizeOf(handover) < sizeOf(first))
      return (
        `${event.node} answered a repeated ${formatStep(step)} with a smaller state than at ` +
        `${formatMs(first.event.at)}. Does a frozen shard keep its data, even in a snapshot?`
      );
    const previous = earlier.findLast((one) => one.step.args.num < step.args.num);
    if (!previous) return undefined;
    const install = formatStep({ ...previous.step, method: 'InstallShard' });
    const arrival = this.#arrivals.find((one) => formatStep(one.step) === install);
    if (arrival && arrival.evidence.at <= event.at) return undefined;
    return (
      `${event.node} answered ${formatStep(step)} with a state before ${install} had arrived. ` +
      'What does your group reply to a freeze while it is still waiting for the shard?'
    );
  }

  /** Adds the shard's latest migration steps to `events`, skipping steps that predate them all. */
  addTo(events: readonly Evidence[]): readonly Evidence[] {
    const since = Math.min(...events.map(({ at }) => at));
    const all = this.#arrivals.filter(
      ({ step, evidence }) => step.args.shard === this.#shard && evidence.at >= since,
    );
    const isDuplicate = (arrival: Arrival): boolean =>
      this.#arrivals.find(({ step }) => step.call === arrival.step.call) !== arrival;
    // If any of these steps are duplicate installs, cite the one with the highest configuration
    // number, because it may have overwritten the shard's data.
    const install = all
      .filter((one) => one.step.method === 'InstallShard' && isDuplicate(one))
      .toSorted((a, b) => a.step.args.num - b.step.args.num)
      .at(-1);
    const latest = this.#isClerkCall ? all.slice(-MAX_STEPS) : [];
    const steps = all.filter((one) => one === install || latest.includes(one));
    return [...events, ...steps.map(({ evidence }) => evidence)].toSorted((a, b) => a.at - b.at);
  }
}
