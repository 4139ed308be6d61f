/**
 * Checks the rule `majority-answers`. A shrunk run or a custom story may declare a calm period
 * while faults remain, so this monitor verifies that enough servers are up and connected.
 */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { ANSWER_TIME } from '../../../../labs/lab7-project/types.ts';
import { CallDeadlines, listAwayNodes } from '../../../kit/calls/call-deadlines.ts';
import { isDisturbance } from '../../../kit/disturbances.ts';
import type { Monitor, MonitorContext } from '../../../kit/monitor.ts';
import { formatMs, joinNames } from '../../../kit/values.ts';
import { CLAIM, describeCall, proveCall, type ClaimProbe } from './calls.ts';
import { RecentWork } from './recent-work.ts';

/** Reports ignore shorter waits. Most calls return sooner, so we record no work for them. */
const LONG_WAIT: Millis = 1000;

/** Returns how many unavailable servers the program must tolerate, given its claim. */
export function countSpare({ survives, servers }: ClaimProbe): number {
  if (survives.includes('death')) return Math.floor((servers - 1) / 2);
  return survives.includes('failover') ? 1 : 0;
}

export class ProgressRule implements Monitor {
  readonly #context: MonitorContext;
  readonly #claims = new Map<NodeId, ClaimProbe>();
  readonly #deadlines: CallDeadlines;
  #work: RecentWork | undefined;

  constructor(context: MonitorContext) {
    this.#context = context;
    this.#deadlines = new CallDeadlines(context, ANSWER_TIME, (asked, since) =>
      this.#judge(asked, since),
    );
  }

  observe(event: TraceEvent): void {
    if (isDisturbance(event, ['cut', 'recovery'])) this.#deadlines.endCalm();
    if (event.type === 'deliver' || event.type === 'return') this.#recordWork(event);
    if (event.type === 'probe' && event.name === CLAIM)
      this.#claims.set(event.node, event.data as ClaimProbe);
    this.#deadlines.observe(event);
  }

  #recordWork(event: TraceEvent): void {
    const oldest = this.#deadlines.isCalm && this.#deadlines.open.values().next().value;
    if (oldest && event.at - oldest.at >= LONG_WAIT)
      (this.#work ??= new RecentWork()).observe(event);
    else this.#work = undefined;
  }

  #judge(asked: EventOf<'invoke'>, since: Millis): void {
    const away = listAwayNodes(this.#context);
    const claim = this.#claims.get(asked.node);
    if (!claim || !away || this.#claims.size < claim.servers) return;
    if (away.includes(asked.node) || away.length > countSpare(claim)) return;
    const who =
      away.length === 0 ? `all ${claim.servers} servers` : `all servers except ${joinNames(away)}`;
    const { at, waitsSince = at } = asked;
    const wait = ` The call was made at ${formatMs(waitsSince)} but started at ${formatMs(at)}.`;
    const waited = at - waitsSince < LONG_WAIT ? '' : wait;
    const work = this.#work?.describe(asked.node, this.#context.now()) ?? '';
    const text =
      `${describeCall(asked.method, asked.args)} on ${asked.node} didn't return within 10 s, ` +
      `although ${who} have been up and connected since ${formatMs(since)}.${waited}${work}`;
    this.#context.report('majority-answers', asked.node, text, proveCall({ asked }));
  }
}
