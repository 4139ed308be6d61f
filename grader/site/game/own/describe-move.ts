import type { BoardMove } from '../../../engine/host/board-task.ts';

/** Tells what a move does. Returns an empty string if the events that follow say it all. */
export function describeMove(move: BoardMove): string {
  switch (move.do) {
    case 'lose':
      return `The message to ${move.to} is lost.`;
    case 'hold':
      return `You hold the message to ${move.to}. Deliver it whenever you like.`;
    case 'copy':
      return 'The message is still in flight, and you hold a copy to deliver whenever you like.';
    case 'cut':
      return `Every message between ${move.node} and ${move.others.join(' or ')} is now lost.`;
    case 'heal':
      return 'Messages get through again, but the network does not resend lost messages.';
    case 'timeout':
      return `The timer on ${move.node} fires.`;
    case 'wait':
      return `${move.node} waits, and the requests that it resends are lost.`;
    case 'crash':
      return `${move.node} crashes. Only its disk survives.`;
    case 'interrupt':
      return `${move.node} crashes just before a save.`;
    case 'restart':
      return `${move.node} restarts.`;
    default:
      return '';
  }
}
