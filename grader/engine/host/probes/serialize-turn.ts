/** Converts a finished turn to data, and works out which code is behind each of its effects. */
import {
  describeEvent,
  describeMessage,
  nameEvent,
  type TimelineLabels,
  type TraceEvent,
} from '#harness';
import { isFields } from '../../../kit/values.ts';
import type { RecordedEffect, RecordedTurn } from '../../protocol/messages.ts';
import type { Scope } from './call-tree.ts';
import { findOwnScopes, type OwnScopes } from './find-own-scopes.ts';
import type { LiveEffect, LiveTurn } from './live-turn.ts';
import { isCopyOf, mentionsProbes } from './preview-value.ts';
import { listFrames } from './to-v8-stack.ts';
import type { Result } from './turn-results.ts';

const MAX_TEXT_LENGTH = 160;

type Context = {
  /** The turns of the recording, and the index that each turn's number has among them. */
  readonly kept: readonly LiveTurn[];
  readonly indexes: ReadonlyMap<number, number>;
  /** The calls that the recording's `waits` name. */
  readonly waitingCalls: readonly number[];
  readonly labels: TimelineLabels;
};

const findReply = (event: TraceEvent): { readonly value: unknown } | undefined => {
  if (event.type === 'return') return { value: event.value };
  const message = (event.type === 'send' ? event.message : null) as {
    readonly kind?: unknown;
    readonly reply?: unknown;
    readonly isVoid?: unknown;
  } | null;
  if (message?.kind !== 'rpc-reply') return undefined;
  return { value: message.isVoid ? undefined : message.reply };
};

function chooseVerb(event: TraceEvent): string {
  // Say "called" rather than "sent", because an RPC may model a file write, as in Lab 2.
  if (event.type === 'send' && isFields(event.message) && event.message['kind'] === 'rpc')
    return 'called';
  if (event.type === 'send') return findReply(event) ? 'replied' : 'sent';
  // With a `probe` event, a lab's provided code tells the grader what happened, for example that a
  // command was applied. It has nothing to do with the probes that add-probes.ts inserts.
  if (event.type === 'probe') return /appl/i.test(event.name) ? 'applied' : 'done';
  if (event.type === 'return') return 'returned';
  if (event.type === 'bug') return 'thrown';
  return event.type === 'say' ? 'printed' : 'saved';
}

/** Finds the `return` that produced a reply, even if others in the turn returned equal values. */
function findReturn({ event, origin: { turn, result } }: LiveEffect): Result | undefined {
  const reply = findReply(event);
  if (!reply || !result) return undefined;
  if (result === 'from-promise') {
    const sent = turn.effects.map((effect) => effect.event).filter(findReply);
    const replies = sent.map((one) => findReply(one)?.value);
    return turn.results.findPromised(replies, sent.indexOf(event));
  }
  // A null result is ambiguous, because a function without a `return` also produces null.
  const isAmbiguous = event.type === 'return' && reply.value === null;
  return !isAmbiguous && isCopyOf(reply.value, result.value) ? result : undefined;
}

/** Finds the scope that an effect is about, which may not be running when it is requested. */
function findScope({ event, origin }: LiveEffect, result: Result | undefined): Scope | undefined {
  if (findReply(event)) return result?.scope ?? origin.scope ?? origin.previous;
  // The course announces a command just before it passes it to the state machine.
  return (chooseVerb(event) === 'applied' ? origin.next : undefined) ?? origin.scope;
}

/** Chooses one call of each function: the effect's cause, or else the last one before it. */
function listNearestCalls({ calls, causes }: OwnScopes, order: number): number[] {
  const nearest = [
    ...calls.filter((scope) => scope.order <= order),
    ...calls.filter((scope) => causes.has(scope)),
  ];
  return [...new Map(nearest.map(({ key, call }) => [key, call])).values()];
}

/** Spells out a delivery, whose arrow on a timeline doesn't say whose data the message has. */
function describeInWords(event: TraceEvent, labels: TimelineLabels): string {
  if (event.type !== 'deliver') return describeEvent(event, labels);
  const { describe = describeMessage } = labels;
  return `${event.node} receives from ${event.from}: ${describe(event.message)}`;
}

function identify(event: TraceEvent, labels: TimelineLabels): { event: string; text: string } {
  const quotesProbes = event.type === 'say' && mentionsProbes(JSON.stringify(event));
  const text = quotesProbes
    ? `${event.node} prints an error message`
    : describeInWords(event, labels);
  const isLong = text.length > MAX_TEXT_LENGTH;
  return { event: nameEvent(event), text: isLong ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text };
}

/** Serializes a turn's effects, and drops the visits of the calls that nothing refers to. */
function serializeEffects(turn: LiveTurn, { waitingCalls, labels }: Context): RecordedEffect[] {
  const { tree, visits } = turn;
  const traced = turn.effects.map((effect) => {
    const result = findReturn(effect);
    const own = findOwnScopes(tree, findScope(effect, result));
    return { ...effect, result, own, nearest: listNearestCalls(own, effect.origin.order) };
  });
  const thrown = visits.all.flatMap(({ call, latest }) => (latest ? call : []));
  const shown = traced.flatMap(({ own, nearest }) => [
    ...nearest,
    ...listNearestCalls(own, Infinity),
  ]);
  visits.compact(new Set([...thrown, ...waitingCalls, ...shown]));

  const callCount = tree.listCalls().length;
  return traced.map(({ event, origin, print, result, own, nearest }) => {
    const isWholeTurn = own.calls.length === callCount && own.loops.length === 0;
    const ownCalls = own.calls.map(({ call }) => call).filter((call) => visits.has(call));
    return {
      ...identify(event, labels),
      type: event.type,
      at: event.at,
      verb: chooseVerb(event),
      calls: nearest.filter((call) => visits.has(call)),
      ...(!isWholeTurn && { own: { calls: ownCalls, loops: own.loops } }),
      ...(print && { laterPrints: print.instant.count - print.number }),
      ...(result
        ? { site: result.site, frames: [] }
        : { frames: listFrames(origin.callSite.stack) }),
    };
  });
}

/** Returns the index of the effect with which `sender` sent the message that a turn handled. */
const findSend = ({ cause }: LiveTurn, sender: LiveTurn | undefined): number =>
  sender?.effects.findIndex(
    ({ event }) => event.type === 'send' && cause?.type === 'deliver' && event.id === cause.id,
  ) ?? -1;

export function serializeTurn(turn: LiveTurn, context: Context): RecordedTurn {
  const { kept, indexes, labels } = context;
  const { node, at, cause, visits, omittedEffects, memory } = turn;
  const isRestart = cause?.type === 'start' && cause.life > 1;
  const sender = indexes.get(turn.sender ?? -1);
  const send = findSend(turn, kept[sender ?? -1]);
  const effects = serializeEffects(turn, context);
  return {
    node,
    at,
    ...(cause && { cause: { ...identify(cause, labels), ...(isRestart && { isRestart }) } }),
    ...(sender !== undefined && { sender }),
    ...(send >= 0 && { send }),
    resumes: [...turn.resumes].flatMap((number) => indexes.get(number) ?? []),
    visits: [...visits.all],
    effects,
    ...(omittedEffects !== undefined && { omittedEffects }),
    ...(memory !== undefined && { memory }),
  };
}
