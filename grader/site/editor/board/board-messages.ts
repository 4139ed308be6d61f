/** The messages between the board and its worker. */
import type { BoardTask } from '../../../engine/protocol/board-task.ts';
import type { PlayedBoard } from '../../game/own/play-board.ts';
import type { Files } from '../editor-data.ts';
import type { SavedGame } from './saved-game.ts';

export type BoardRequest = Pick<BoardTask, 'moves'> & {
  /** The steps that have passed at some time. */
  readonly passed: readonly string[];
  readonly choice: SavedGame['choice'];
  /** The student's files, as in `PageRequest`. */
  readonly files: Files;
  /** Whether to download the full bundler (5 MB) if the small one rejects the code. */
  readonly mayLoadBundler: boolean;
};

export type BoardAnswer = PlayedBoard & {
  /** The code doesn't build, so no move was played. */
  readonly isUnbuilt?: boolean;
  /** The full bundler might build the code, but the request didn't allow its download. */
  readonly needsBundler?: boolean;
  /** The step that the game was played for, and the board's own guess. Unset if `isUnbuilt`. */
  readonly choice?: SavedGame['choice'];
  /** Says so if the lab below this one isn't the student's own. */
  readonly note?: string | undefined;
};

export type ToBoardWorker =
  /** The worker's own source code, which it needs in order to start a host. */
  | { readonly type: 'script'; readonly text: string }
  | { readonly type: 'play'; readonly request: BoardRequest }
  | { readonly type: 'bundler'; readonly text: string | undefined };

export type FromBoardWorker =
  | { readonly type: 'answer'; readonly answer: BoardAnswer }
  | { readonly type: 'loading-bundler' };
