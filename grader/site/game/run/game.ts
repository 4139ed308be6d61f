/**
 * A game is a list of moves plus the current time. A round takes 1000 ms, which is the latency of
 * every message, and a move takes 1 ms. For example, 2005 ms means two rounds and five moves.
 */
import type { Millis } from '#harness';
import type { RunChange } from '../../figures/run/run-changes.ts';

export type Move = RunChange & { readonly at: Millis };
/** A move that has not been made yet. */
export type Intent = RunChange extends infer One
  ? One extends object
    ? Omit<One, 'at'>
    : never
  : never;
export type Game = { readonly moves: readonly Move[]; readonly now: Millis };

export const ROUND: Millis = 1000;
export const MAX_MOVES = 150;
export const MAX_ROUNDS = 150;
export const NEW_GAME: Game = { moves: [], now: 0 };

export const countRounds = (time: Millis): number => Math.floor(time / ROUND);

export const isFull = ({ moves, now }: Game): boolean =>
  moves.length >= MAX_MOVES || countRounds(now) >= MAX_ROUNDS;

export const addMove = ({ moves, now }: Game, intent: Intent): Game => ({
  moves: [...moves, { ...intent, at: now + 1 } as Move],
  now: now + 1,
});

export const addRound = ({ moves, now }: Game): Game => ({ moves, now: now + ROUND });

/** Returns the last move, or undefined if no move has been made in the current round. */
export const findLastMove = ({ moves, now }: Game): Move | undefined =>
  moves.at(-1)?.at === now ? moves.at(-1) : undefined;

/** Undoes the most recent move or round. */
export const goBack = (game: Game): Game =>
  findLastMove(game)
    ? { moves: game.moves.slice(0, -1), now: game.now - 1 }
    : { moves: game.moves, now: Math.max(0, game.now - ROUND) };

/** Lists the game's initial state and its state after each move or round. */
export const listStages = (game: Game): Game[] =>
  game.now === 0 ? [game] : [...listStages(goBack(game)), game];
