import type { BoardMove } from '../../../engine/protocol/board-task.ts';
import { describeCommonMove } from '../run/narrate.ts';

/** Tells what a move does. Returns an empty string if the events that follow say it all. */
export function describeMove(move: BoardMove): string {
  switch (move.do) {
    case 'cut':
      return `Every message between ${move.node} and ${move.others.join(' or ')} is now lost.`;
    case 'heal':
      return `New messages between ${move.node} and ${move.others.join(' or ')} get through again.`;
    case 'wait':
      return `${move.node} waits, and the requests that it resends are lost.`;
    case 'crash':
      return `${move.node} crashes. Only its disk survives.`;
    case 'interrupt':
      return `${move.node} crashes just before a save.`;
    case 'restart':
      return `${move.node} restarts.`;
    default:
      return describeCommonMove(move);
  }
}
