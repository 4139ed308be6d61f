import type { NodeId } from '#harness';
import { countRounds, findLastMove, isFull, ROUND, type Game, type Move } from './game.ts';
import type { Position } from './play-game.ts';

type AnyMove = { readonly do: string; readonly to?: NodeId; readonly node?: NodeId };

/** Describes the moves that are the same in a level and on a student's own program. */
export function describeCommonMove(move: AnyMove): string {
  switch (move.do) {
    case 'lose':
      return `The message to ${move.to} is lost.`;
    case 'hold':
      return `You hold the message to ${move.to}. Deliver it whenever you like.`;
    case 'copy':
      return 'The message is still in flight, and you hold a copy to deliver whenever you like.';
    case 'timeout':
      return `The timer on ${move.node} fires.`;
    default:
      return '';
  }
}

function describeMove(move: Move): string {
  if (move.do === 'release') return `The old message reaches ${move.to}.`;
  if (move.do === 'heal')
    return 'Messages get through again, but the network does not resend lost messages.';
  if (move.do !== 'cut') return describeCommonMove(move);
  const where = move.rest.includes(',') ? `to or from ${move.group}` : 'on this link';
  return `Every message ${where} is lost from now on.`;
}

/** Describes the effects of the last move or round in a few sentences. */
export function narrate(game: Game, { gameEvents, flights, harm }: Position): string {
  if (game.now === 0) return 'The simulation is paused until you make a move.';
  const move = findLastMove(game);
  const since = move?.at ?? countRounds(game.now) * ROUND;
  const descriptions = gameEvents
    .filter(({ at, text }) => at >= since && text)
    .map(({ text }) => text);
  const isIdle = !flights.some(({ state }) => state === 'flying');
  const arrivals = flights.flatMap(({ state, send, text }) =>
    state === 'arrived' ? `${send.to} gets “${text}”.` : [],
  );
  const sentences = [
    move ? describeMove(move) : descriptions.length === 0 && [...new Set(arrivals)].join(' '),
    ...new Set(descriptions),
    !move && !harm && isIdle && 'Nothing else happens until you make a move.',
    isFull(game) && 'This game has reached its maximum length. Go back or start over.',
  ];
  return sentences.filter(Boolean).join(' ');
}
