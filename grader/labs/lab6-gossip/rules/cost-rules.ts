/** Checks a run's costs against the limits in the scenario's options. */
import type { TraceEvent } from '#harness';
import { roundCost } from '../../../kit/costs.ts';
import type { Evidence, Monitor } from '../../../kit/monitor.ts';
import { Rules } from '../../../kit/rules.ts';
import { cite, formatInteger } from '../../../kit/values.ts';
import { CostMeter, type Delay, type GossipCosts } from './cost-meter.ts';
import type { GossipContext, RuleId } from './rule-texts.ts';
import { describeRequest, quote } from './describe.ts';

export const COST_RULES: readonly RuleId[] = ['within-budget', 'visible-soon'];

const formatCost = (cost: number): string => formatInteger(roundCost(cost));

function proveDelay({ add, read, isShown }: Delay): Evidence[] {
  const item = quote(add.change.value);
  return [
    cite(add.confirmed, `${describeRequest(add.change)} → done`),
    cite(read, isShown ? `a read first returns ${item}` : `a read still doesn't return ${item}`),
  ];
}

/** Checks the limits only at the end of a run, so that a failure report still has all the costs. */
export class CostRules extends Rules<GossipContext> implements Monitor {
  readonly #meter = new CostMeter();
  readonly #limits = this.context.options['limits'] as GossipCosts | undefined;
  readonly #sent = new Map<string, { messages: number; bytes: number }>();

  observe(event: TraceEvent): void {
    if (!this.#limits || this.#meter.isStopped) return;
    this.#meter.observe(event);
    if (event.type !== 'send') return;
    const { messages = 0, bytes = 0 } = this.#sent.get(event.node) ?? {};
    this.#sent.set(event.node, { messages: messages + 1, bytes: bytes + event.bytes });
  }

  finish(): void {
    this.#checkTraffic('messages');
    this.#checkTraffic('bytes');
    const { longest, delays } = this.#meter;
    const middle = delays.toSorted((a, b) => a.ms - b.ms)[Math.floor(delays.length / 2)];
    if (middle) this.#checkDelay('median', middle);
    if (longest) this.#checkDelay('longest', longest);
  }

  /** Returns the formatted cost and its limit if the limit is exceeded. */
  #findExcess(name: keyof GossipCosts): { cost: string; limit: string } | undefined {
    const [cost = 0, limit = Infinity] = [this.#meter.costs[name], this.#limits?.[name]];
    return cost > limit ? { cost: formatCost(cost), limit: formatInteger(limit) } : undefined;
  }

  #checkTraffic(what: 'messages' | 'bytes'): void {
    const excess = this.#findExcess(what);
    if (!excess) return;
    const { traffic } = this.#meter;
    const [busiest = ''] = [...this.#sent].toSorted((a, b) => b[1][what] - a[1][what])[0] ?? [];
    const text =
      `The replicas sent ${excess.cost} ${what} per write; the limit is ${excess.limit}. In ` +
      `total, they sent ${formatInteger(traffic.messages)} messages and ` +
      `${formatInteger(traffic.bytes)} bytes for ${traffic.writes} writes. ` +
      `${busiest} sent the most.`;
    this.report('within-budget', busiest, text, []);
  }

  #checkDelay(name: 'median' | 'longest', example: Delay): void {
    const excess = this.#findExcess(name);
    if (!excess) return;
    const text =
      `The ${name} delay until all running replicas showed an add was ${excess.cost} ms; ` +
      `the limit is ${excess.limit} ms.`;
    this.report('visible-soon', example.read.node, text, proveDelay(example));
  }
}
