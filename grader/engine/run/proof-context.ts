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
/** A proof that cites this many events is long enough without the restart. */
const MAX_PROOF_EVENTS = 5;

/**
 * Tracks each node's last restart and last input (message or call). A violation's *proof*, the
 * events that it cites, shows that a rule was broken, but these preceding events often show why.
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

  /** Adds the violating node's last restart and last input to the proof, where they help. */
  addContext(violation: Violation, { labels }: Pick<LabKit, 'labels'>): Violation {
    const { node, at, proof } = violation;
    const [restart, input] = [this.#restarts.get(node), this.#lastInputs.get(node)];
    const context: Proof[] = [];
    const isRestartShown = proof.some((row) => restart && isEventOfRow(row, restart));
    // If the proof already reaches back before the violation, skip a restart that precedes it.
    const isRestartOlder =
      proof.some((row) => row.at < at) && proof.every((row) => row.at > (restart?.at ?? 0));
    if (restart && !isRestartShown && !isRestartOlder && proof.length < MAX_PROOF_EVENTS)
      context.push(toProof(cite(restart, 'restarts')));
    if (input && proof.length === 1 && at - input.at <= MAX_REACTION_TIME)
      context.push(toProof(cite(input, describeNodeInput(input, labels))));
    return { ...violation, proof: [...context, ...proof].toSorted((a, b) => a.at - b.at) };
  }
}

/** A message or call that the program sees. It never sees a late reply. */
export const isNodeInput = (event: TraceEvent): event is EventOf<'deliver' | 'invoke'> =>
  event.type === 'invoke' || (event.type === 'deliver' && !event.late);

/** `life` numbers a node's incarnations from 1, so any later one is a restart. */
const isCrashOrRestart = (event: TraceEvent): event is EventOf<'crash' | 'start'> =>
  event.type === 'crash' || (event.type === 'start' && event.life > 1);

/** Sets `isCrashFree` if no node in the proof crashes or restarts from its first event on. */
export function markCrashFree(
  { isCrashFree: _, ...violation }: Violation,
  rule: Pick<Rule, 'withoutCrash'> | undefined,
  events: readonly TraceEvent[],
): Violation {
  if (!rule?.withoutCrash) return violation;
  const rows = [violation, ...violation.proof];
  const from = Math.min(...rows.map(({ at }) => at));
  const hasCrash = events
    .filter(isCrashOrRestart)
    .some(({ at, node }) => at >= from && rows.some((row) => row.node === node));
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
