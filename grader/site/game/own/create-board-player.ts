import type { BoardTask } from '../../../engine/protocol/board-task.ts';
import type { TaskContext } from '../../../engine/host/tasks/task-context.ts';
import { formatMove, MAX_MOVES } from './position.ts';
import { BoardGame } from './board-game.ts';
import type { CreateBoardLab } from './board-lab.ts';

type Played = BoardTask & Pick<TaskContext, 'program'> & { readonly game: BoardGame };

/** Whether the task only adds moves. An interruption changes the move before it. */
const isContinued = (played: BoardTask, { step, moves }: BoardTask): boolean =>
  step === played.step &&
  moves.length > played.moves.length &&
  moves[played.moves.length]?.do !== 'interrupt' &&
  played.moves.every((move, i) => moves[i] && formatMove(move) === formatMove(moves[i]));

/**
 * Creates a host's handler for board tasks. It keeps the last game running, so that a new move
 * costs the same however many came before it. Anything else replays the game from the start.
 */
export function createBoardPlayer(createLab: CreateBoardLab): Required<TaskContext>['playBoard'] {
  let last: Played | undefined;
  return async function play(task, context) {
    const { program } = context;
    const before = last?.program === program && isContinued(last, task) ? last : undefined;
    last = undefined;
    const game = before?.game ?? new BoardGame(context, createLab(task.step), task.step);
    if (!before) await game.start();
    await game.play(task.moves.slice(before?.moves.length, MAX_MOVES));
    const result = { ...game.readRecording(), board: game.readBoard() };
    // Memory is read only near the last move, so repeat a game that ended before it.
    const { played } = result.board;
    if (played < task.moves.length)
      return play({ ...task, moves: task.moves.slice(0, played) }, context);
    if (!result.board.harm && !result.board.halt) last = { ...task, program, game };
    return result;
  };
}
