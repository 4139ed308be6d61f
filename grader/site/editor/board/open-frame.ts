/** The script for the editor's iframe that contains the board. */
import type { BoardFrame } from './board-host.ts';
import { BoardView } from './board-view.ts';

export function exposeBoard(): void {
  (window as BoardFrame).openBoard = (host) => {
    const view = new BoardView(host);
    document.body.append(view.element);
    return view;
  };
}
