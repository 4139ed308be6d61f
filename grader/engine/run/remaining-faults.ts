/** Describes the faults of a script (a recorded run) as they occurred in its replay. */
import {
  canonical,
  describeFault,
  type DatagramName,
  type FaultKind,
  type NodeId,
  type Plain,
  type Script,
  type TraceEvent,
} from '#harness';
import { groupBy } from '../../util/group-by.ts';
import { formatMs, joinNames } from '../../kit/values.ts';
import type { RemainingFault } from '../protocol/messages.ts';
import { listScriptFaults, type DatagramFault, type ScriptPiece } from './script-pieces.ts';

/** These phrases match the timeline's wording. */
export const DATAGRAM_TEXTS = {
  lost: 'is lost',
  held: 'is held',
  quick: 'arrives without any delay',
  altered: 'is altered',
  late: 'is delayed',
  again: 'arrives twice',
} as const;

/** Puts a datagram's name into words: `c1>bank request 2` is c1's second `request` to bank. */
function describeDatagram(name: string): string {
  const [, from = '', to = '', what = '', nth = '1'] =
    /^([^>]*)>(\S*) (.*) (\d+)$/.exec(name) ?? [];
  // The labs name a reply `re` and then its request.
  const message = what.replace(/^re /, 'the reply to ');
  return `${message} from ${from} to ${to}${nth === '1' ? '' : ` (the ${toOrdinal(Number(nth))})`}`;
}

function toOrdinal(n: number): string {
  const isTeen = n % 100 > 10 && n % 100 < 14;
  return `${n}${(!isTeen && ['', 'st', 'nd', 'rd'][n % 10]) || 'th'}`;
}

/** What `ScriptedFaults` collected from a replay, and a function that formats its messages. */
export type FaultTrace = {
  readonly events: readonly TraceEvent[];
  readonly datagramIds: ReadonlyMap<DatagramName, number>;
  readonly describe: (message: Plain) => string;
};

/**
 * Classifies a hold by how it appears in the timeline, given the events of its datagram. Normally,
 * holding a datagram delays it until it's released. However, holding a copy appears as a duplicate
 * (`again`), and a datagram that is released immediately appears undelayed (`quick`).
 */
export function classifyHold(events: readonly TraceEvent[]): 'held' | 'quick' | 'again' {
  const [hold, release] = ['hold', 'release'].map((type) => events.find((e) => e.type === type));
  const isOriginalFree = events.some(
    (event, i) =>
      (event.type === 'drop' && (!release || i < events.indexOf(release))) ||
      (event.type === 'deliver' && (!release || i < events.indexOf(release) || event.copy === 2)),
  );
  if (isOriginalFree) return 'again';
  return release?.at === hold?.at ? 'quick' : 'held';
}

/** Returns what a fault did to a datagram, or undefined if it had no effect during the run. */
function classifyDatagramFault(
  kind: DatagramFault,
  isCopyHeld: boolean,
  events: readonly TraceEvent[],
): keyof typeof DATAGRAM_TEXTS | undefined {
  const effect = kind !== 'held' ? kind : isCopyHeld ? 'again' : classifyHold(events);
  if (effect !== 'again') return effect;
  const deliveries = events.filter((event) => event.type === 'deliver');
  if (deliveries.length > 1) return 'again';
  // Only the copy got through, so the receiver saw the message once, and late.
  return deliveries.some(({ copy }) => copy > 0) ? 'late' : undefined;
}

/**
 * Says which messages a `block` drops. This isn't part of `describeFault`, whose text is in some of
 * the event hashes that 1.4.0 and earlier saved.
 */
function describeScope(fault: FaultKind): string {
  if (fault.kind !== 'block') return '';
  const { from, to, number, skip, times } = fault.match;
  return [
    from && ` from ${joinNames([from].flat())}`,
    to && ` to ${joinNames([to].flat())}`,
    (number ?? skip ?? times) !== undefined && ' (only some of these messages)',
  ]
    .filter(Boolean)
    .join('');
}

/** Like `describeFault`, but punctuates each list of nodes, for use in a sentence. */
function describeInProse(fault: FaultKind): string {
  const join = (nodes: readonly NodeId[]): NodeId[] => [joinNames(nodes)];
  switch (fault.kind) {
    case 'halves':
    case 'bridge':
      return describeFault({ ...fault, groups: [join(fault.groups[0]), join(fault.groups[1])] });
    case 'one-way':
      return describeFault({ ...fault, from: join(fault.from), to: join(fault.to) });
    case 'ring':
      return describeFault({ ...fault, nodes: join(fault.nodes) });
    default:
      return describeFault(fault) + describeScope(fault);
  }
}

/** Says when a fault began and, if it lasted for a while and is over, when it ended. */
export const describePeriod = (begin: TraceEvent, end: TraceEvent | undefined): string =>
  `at ${formatMs(begin.at)}${end && end.at > begin.at ? ` until ${formatMs(end.at)}` : ''}`;

const nameMessage = (from: string, to: string, message: Plain): string =>
  `${from} ${to} ${canonical(message)}`;

/** Groups events by what they show: a fault's phase, a message's contents, or a datagram's ID. */
function keyOf(event: TraceEvent): string {
  if (event.type === 'fault') return `${event.phase} ${event.id} ${event.text}`;
  if (event.type !== 'send') return 'id' in event ? String(event.id) : '';
  return `${event.forged ? 'forged' : 'sent'} ${nameMessage(event.node, event.to, event.message)}`;
}

/**
 * Describes each of `listScriptFaults(script)`. The description is undefined if the fault didn't
 * occur. Times come from the replay, since a step that an event triggers can run at any time.
 */
export function describeScriptFaults(
  script: Script,
  { events, datagramIds, describe }: FaultTrace,
): (RemainingFault | undefined)[] {
  const byKey = groupBy(events, keyOf);
  const fates = new Map(script.fates); // What the network did to each datagram.
  const describePiece = (piece: ScriptPiece): RemainingFault | undefined => {
    const action = 'step' in piece ? script.steps[piece.step]?.action : undefined;
    if (piece.kind === 'fault') {
      const id =
        action?.do === 'plan' ? action.plan[piece.nth]?.id : action?.do === 'begin' && action.id;
      const text = describeFault(piece.fault);
      const begin = byKey.get(`begin ${id} ${text}`)?.shift();
      const end = byKey.get(`end ${id} ${text}`)?.shift();
      const fault = begin && `${describeInProse(piece.fault)}, ${describePeriod(begin, end)}`;
      return fault ? { kind: piece.fault.kind, fault } : undefined;
    }
    if (action?.do === 'forge') {
      const name = nameMessage(action.from, action.to, action.message);
      const send = byKey.get(`forged ${name}`)?.shift();
      if (!send) return undefined;
      const message = `"${describe(action.message)}" from ${action.from} to ${action.to}`;
      const fault = `${message}, at ${formatMs(send.at)}`;
      return byKey.has(`sent ${name}`)
        ? { kind: 'again', fault: `a duplicate of ${fault}` }
        : { kind: 'forged', fault };
    }
    if (!('datagram' in piece))
      return { kind: piece.kind, fault: "the scenario's network settings" };
    const id = datagramIds.get(piece.datagram);
    if (id === undefined) return undefined;
    const isCopyHeld = fates.get(piece.datagram)?.held === 'copy';
    const kind = classifyDatagramFault(piece.kind, isCopyHeld, byKey.get(String(id)) ?? []);
    return kind && { kind, fault: `${describeDatagram(piece.datagram)} ${DATAGRAM_TEXTS[kind]}` };
  };
  return listScriptFaults(script).map(describePiece);
}
