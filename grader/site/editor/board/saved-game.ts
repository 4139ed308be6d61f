import type { BoardMove } from '../../../engine/protocol/board-task.ts';

export type SavedGame = {
  readonly moves: readonly BoardMove[];
  /** How many of the moves have been made. The rest were taken back, and can be redone. */
  readonly count: number;
  /** The step that the player chose. It lasts until the board's own guess changes. */
  readonly choice?: { readonly step: string; readonly guess: string };
};

const VERSION = 1;

const isMove = (move: BoardMove): boolean =>
  typeof move.do === 'string' && (!/^(cut|heal)$/.test(move.do) || hasOthers(move));
const hasOthers = (move: BoardMove): boolean => 'others' in move && Array.isArray(move.others);

export const formatSavedGame = (game: SavedGame): string =>
  JSON.stringify({ version: VERSION, ...game });

/** Returns a new game if the text is missing or damaged. The host skips any impossible move. */
export function parseSavedGame(text = ''): SavedGame {
  try {
    const { version, ...game } = JSON.parse(text) as SavedGame & { version: number };
    const { moves, count } = game;
    const hasCount = Number.isInteger(count) && count >= 0 && count <= moves.length;
    if (version === VERSION && hasCount && moves.every(isMove)) return game;
  } catch {
    // Nothing has been saved yet, or it isn't a game.
  }
  return { moves: [], count: 0 };
}
