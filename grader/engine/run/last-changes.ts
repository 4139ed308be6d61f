/**
 * Adds likely causes to a violation's *proof*, the list of cited events (*rows*) in a failure
 * report. A rule only detects the symptom, such as a stale read. The cause is often the last change
 * to the state involved, earlier and on a different node. Verdicts don't depend on this.
 */
import {
  describeMessage,
  isEventOfRow,
  type EventOf,
  type NodeId,
  type Proof,
  type TraceEvent,
} from '#harness';
import type { LabKit } from '../../kit/lab-kit.ts';
import { NO_THROW, toProof, type Violation } from '../../kit/monitor.ts';
import {
  isNamedIn,
  type FailedRun,
  type LinkedEvent,
  type LowerLayer,
  type InvolvedState,
} from '../../kit/state-changes.ts';
import { cite } from '../../kit/values.ts';
import { isReply, linkEvents } from './link-events.ts';
import { describeNodeInput, isNodeInput, markCrashFree } from './proof-context.ts';

/** For each variable, show changes on this many nodes at most; the violating node is exempt. */
const MAX_NODES_PER_VARIABLE = 2;
/** The total number of changes to show. More would be distracting. */
const MAX_CHANGES = 3;
/** Rows contain names and values from the program, which can be arbitrarily long. */
const MAX_TEXT_LENGTH = 140;

type Kit = Pick<LabKit, 'findStates' | 'labels' | 'lowerLayer' | 'rules'>;
type Moment = Pick<Proof, 'node' | 'at'>;
type Change = Omit<Proof, 'event'> & {
  readonly event: TraceEvent;
  readonly state: InvolvedState;
};

/** Whether an event has the same node and time as one of the rows. */
export const occursAtAny = (rows: readonly Moment[], event: TraceEvent): boolean =>
  'node' in event && rows.some(({ node, at }) => event.at === at && event.node === node);

/** Truncates a row's text. Messages can't hold a numeric NaN, so it's shown as a string. */
function fitInRow(description: string): string {
  const text = description.replaceAll(/(?<!")\bNaN\b/g, '"NaN"');
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH - 1)}…` : text;
}

/** Matches the nodes in the proof, the senders of its messages, and the nodes its text names. */
function createInvolvedTest(
  { violation, proving: proofEvents }: FailedRun,
  lowerLayer: LowerLayer | undefined,
): (node: NodeId) => boolean {
  // Skip the messages of the layer that the lab builds on, such as Raft.
  const senders = proofEvents
    .filter((linked) => !lowerLayer?.contains(linked))
    .flatMap(({ event }) => (event.type === 'deliver' ? [event.from] : []));
  const nodes = new Set([violation.node, ...violation.proof.map(({ node }) => node), ...senders]);
  return (node) => nodes.has(node) || isNamedIn(violation.text, node);
}

/** Finds each node's last change to `state` before the violation (a few nodes, latest first). */
function findChanges(
  { history, violation }: FailedRun,
  state: InvolvedState,
  isRelevant: (node: NodeId) => boolean,
): Change[] {
  const changes = new Map<NodeId, Change>();
  const changedAtViolation = new Set<NodeId>();
  for (const linked of history.toReversed()) {
    const { event } = linked;
    if (!('node' in event)) continue;
    const { at, node } = event;
    const hasRoom = changes.size < MAX_NODES_PER_VARIABLE || node === violation.node;
    const description =
      hasRoom && isRelevant(node) && !changes.has(node) ? state.describeChange(linked) : undefined;
    if (description === undefined) continue;
    const { caption } = state;
    const note = changedAtViolation.has(node) ? caption.replace(/\blast\b/, 'previous') : caption;
    if (at >= violation.at) changedAtViolation.add(node);
    else changes.set(node, { at, node, event, state, text: `${fitInRow(description)} (${note})` });
  }
  return [...changes.values()];
}

/**
 * Finds the message that caused a save: the request that the node replied to when the save
 * completed, or else the message that was delivered when the save started.
 */
function findTrigger(
  history: readonly LinkedEvent[],
  { node, at, save }: EventOf<'durable'>,
): EventOf<'send'> | undefined {
  const onNode = history.filter(
    ({ event }) => 'node' in event && event.node === node && event.at <= at,
  );
  const reply = onNode.find(
    ({ event, request }) => event.type === 'send' && event.at === at && request,
  );
  if (reply) return reply.request;
  const begin = onNode.findLastIndex(({ event }) => event.type === 'save' && event.save === save);
  const arrival = onNode
    .slice(0, Math.max(0, begin))
    .findLast(({ event }) => event.type === 'deliver')?.event;
  if (arrival?.type !== 'deliver' || arrival.at !== onNode[begin]?.event.at) return undefined;
  const sent = history.find(({ event }) => event.type === 'send' && event.id === arrival.id)?.event;
  return sent?.type === 'send' ? sent : undefined;
}

function listRows(run: FailedRun, { findStates, labels, lowerLayer }: Kit): Proof[] {
  const isInvolved = createInvolvedTest(run, lowerLayer);
  const latest = (findStates?.(run) ?? []).flatMap((state) => {
    const onInvolvedNodes = findChanges(run, state, isInvolved);
    return onInvolvedNodes.length > 0 || state.isLocal
      ? onInvolvedNodes
      : findChanges(run, state, () => true).slice(0, 1);
  });
  const changes = latest
    .filter(({ event }, i) => !occursAtAny([...run.violation.proof, ...latest.slice(0, i)], event))
    .slice(0, MAX_CHANGES);
  const rows = changes.map(toProof);
  // For some state, also show the request behind a save, because the bug may be in its sender.
  const saved = changes.find(({ state }) => state.showsTrigger);
  const cause = saved?.event.type === 'durable' ? findTrigger(run.history, saved.event) : undefined;
  if (!cause || cause.forged || isReply(cause.message)) return rows;
  if (!saved?.state.showsTrigger?.(cause.message)) return rows;
  const messageText = fitInRow((labels.describe ?? describeMessage)(cause.message));
  return [toProof(cite(cause, `sends "${messageText}" to ${cause.to}`)), ...rows];
}

/** Matches the error for a result that isn't plain data. It has no source line to point to. */
const NON_PLAIN_RESULT = /NotPlainError: \w+\.result\b/;

/** Adds the message or call that the node was handling at the violation. */
function addTriggeringEvent(
  violation: Violation,
  events: readonly TraceEvent[],
  labels: LabKit['labels'],
): Violation {
  const event = events.filter(isNodeInput).findLast((other) => occursAtAny([violation], other));
  if (!event) return violation;
  const row = toProof(cite(event, fitInRow(describeNodeInput(event, labels))));
  return { ...violation, proof: [...violation.proof, row] };
}

export function addLastChanges(
  violation: Violation,
  events: readonly TraceEvent[],
  kit: Kit,
): Violation {
  const rule = kit.rules.rules.find(({ id }) => id === violation.rule);
  if (!rule) return violation;
  if (rule.id === NO_THROW)
    return NON_PLAIN_RESULT.test(violation.text)
      ? addTriggeringEvent(violation, events, kit.labels)
      : violation;
  // A late reply never reaches the program, so it can't have changed anything.
  const history = linkEvents(events).filter(({ event }) => !('late' in event));
  const proving = history
    .filter(({ event }) => violation.proof.some((row) => isEventOfRow(row, event)))
    .toReversed();
  try {
    const rows = listRows({ violation, rule, history, proving }, kit);
    const proof = [...violation.proof, ...rows].toSorted((a, b) => a.at - b.at);
    const extended = { ...violation, proof };
    // The proof now reaches further back, so check again that it involves no crash.
    return violation.isCrashFree ? markCrashFree(extended, rule, events) : extended;
  } catch {
    // A lab's formatters may throw on malformed data. The violation still stands.
    return violation;
  }
}
