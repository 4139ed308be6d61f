import {
  describeMessage,
  isEventOfRow,
  type EventOf,
  type Millis,
  type NodeId,
  type Proof,
  type TimelineLabels,
  type TraceEvent,
} from '#harness';
import type { LabKit } from '../../kit/lab-kit.ts';
import { toProof, type Rule, type Violation } from '../../kit/monitor.ts';
import { cite } from '../../kit/values.ts';

/** An action this soon after a message is probably a reaction to it. */
const MAX_REACTION_TIME: Millis = 50;
/** No restart is added to a violation that already cites this many events. */
const MAX_PROOF_EVENTS = 5;

/**
 * Tracks each node's last restart and last input (message or call). These often explain why a rule
 * was broken, so they're added to the events that the violation cites (its *proof*).
 */
export class ProofContext {
  readonly #restarts = new Map<NodeId, EventOf<'start'>>();
  readonly #lastInputs = new Map<NodeId, EventOf<'deliver'> | EventOf<'invoke'>>();
  readonly crashEvents: TraceEvent[] = []; // The crashes and restarts of all nodes.

  observe(event: TraceEvent): void {
    if (isCrashOrRestart(event)) this.crashEvents.push(event);
    if (isNodeInput(event)) this.#lastInputs.set(event.node, event);
    else if (event.type === 'start' && event.life > 1) this.#restarts.set(event.node, event);
  }

  /** Adds the violating node's last restart and last input to the proof, if they're relevant. */
  addContext(violation: Violation, { labels }: Pick<LabKit, 'labels'>): Violation {
    const { node, at, proof } = violation;
    const [restart, input] = [this.#restarts.get(node), this.#lastInputs.get(node)];
    const context: Proof[] = [];
    const isRestartShown = proof.some((cited) => restart && isEventOfRow(cited, restart));
    // Skip the restart if the proof already cites events leading up to the violation, and the
    // restart happened before all of them.
    const isRestartOlder =
      proof.some((cited) => cited.at < at) && proof.every((cited) => cited.at > (restart?.at ?? 0));
    if (restart && !isRestartShown && !isRestartOlder && proof.length < MAX_PROOF_EVENTS)
      context.push(toProof(cite(restart, 'restarts')));
    if (input && proof.length === 1 && at - input.at <= MAX_REACTION_TIME)
      context.push(toProof(cite(input, describeNodeInput(input, labels))));
    // A rule may have described the same event in the same words, while citing a probe.
    const added = context.filter(
      (row) =>
        !proof.some((one) => one.at === row.at && one.node === node && one.text === row.text),
    );
    return { ...violation, proof: [...added, ...proof].toSorted((a, b) => a.at - b.at) };
  }
}

/** Whether the program receives the event. A `late` reply is dropped, since its call has ended. */
export const isNodeInput = (event: TraceEvent): event is EventOf<'deliver' | 'invoke'> =>
  event.type === 'invoke' || (event.type === 'deliver' && !event.late);

/** `life` numbers a node's incarnations from 1, so any later one is a restart. */
const isCrashOrRestart = (event: TraceEvent): event is EventOf<'crash' | 'start'> =>
  event.type === 'crash' || (event.type === 'start' && event.life > 1);

/** Sets `isCrashFree` if no cited node has crashed or restarted since the first cited event. */
export function markCrashFree(
  { isCrashFree: _, ...violation }: Violation,
  rule: Pick<Rule, 'withoutCrash'> | undefined,
  events: readonly TraceEvent[],
): Violation {
  if (!rule?.withoutCrash) return violation;
  const citedEvents = [violation, ...violation.proof];
  const from = Math.min(...citedEvents.map(({ at }) => at));
  const hasCrash = events
    .filter(isCrashOrRestart)
    .some(({ at, node }) => at >= from && citedEvents.some((cited) => cited.node === node));
  return hasCrash ? violation : { ...violation, isCrashFree: true };
}

export function describeNodeInput(
  event: EventOf<'deliver'> | EventOf<'invoke'>,
  { describe = describeMessage, describeCall }: TimelineLabels,
): string {
  if (event.type === 'deliver') return `receives "${describe(event.message)}" from ${event.from}`;
  const { method, args } = event;
  return `is called by the application: ${describeCall?.(method, args) ?? method}`;
}
