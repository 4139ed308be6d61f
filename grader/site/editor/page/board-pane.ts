import type { BoardFrame, BoardHost } from '../board/board-host.ts';
import type { Files } from '../editor-data.ts';
import type { EditorContext } from '../text/commands.ts';
import { readHistory } from '../../storage/history.ts';
import type { SafeStorage } from '../../storage/safe-storage.ts';
import { ViewSettings } from '../work/view-settings.ts';
import type { CodePane } from './code-pane.ts';
import { find, html } from './elements.ts';

/** The fragment of the editor's URL while the board is open. */
export const BOARD_HASH = '#break-it';
/** The moves are replayed this many ms after the last edit. */
const REPLAY_AFTER = 700;

const PAGE =
  '<!doctype html><html lang="en"><title>Break it</title>' +
  '<link rel="stylesheet" href="assets/board.css"><body><script src="assets/board.js"></script>';

type BoardContext = {
  readonly place: EditorContext;
  readonly storage: SafeStorage;
  readonly code: CodePane;
};

/** The pane for "Break it" on the student's own code. It downloads nothing until it's opened. */
export class BoardPane {
  readonly #host: BoardHost;
  #board: { refresh(): void } | undefined;
  #markAgain = (): void => {};
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor({ place: { lab }, storage, code }: BoardContext, readFiles: () => Files) {
    const settings = new ViewSettings(storage, lab.id);
    const listPassed = (): string[] => Object.keys(readHistory(storage, lab).steps);
    this.#host = {
      lab: lab.id,
      steps: lab.parts.flatMap(({ steps }) => steps),
      read: () => ({ files: readFiles(), passed: listPassed() }),
      recall: () => settings.recall('board'),
      remember: (text) => settings.remember('board', text),
      editor: {
        mark: (marks, files, isQuiet) => {
          this.#markAgain = () => code.mark(marks, files, true);
          if (!find('board').hidden) code.mark(marks, files, isQuiet);
        },
        goTo: (file, line) => void (file in readFiles() && code.goTo(file, line)),
      },
    };
  }

  /** Shows the board in an iframe, because its key bindings and styles are page-wide. */
  open(): void {
    history.replaceState(null, '', BOARD_HASH);
    this.#markAgain();
    if (find('board').querySelector('iframe')) return this.#board?.refresh();
    const frame = html('iframe', { title: 'Break it, on your code', srcdoc: PAGE });
    frame.addEventListener('load', () => {
      const inside = frame.contentWindow as Window & BoardFrame;
      this.#board = inside.openBoard?.(this.#host);
      if (!this.#board) frame.replaceWith(html('p', {}, 'The page could not load the board.'));
      inside.addEventListener('keydown', (event) => {
        const isGrade = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
        if (isGrade) dispatchEvent(new KeyboardEvent('keydown', event));
      });
    });
    find('board').replaceChildren(frame);
  }

  noteChange(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => find('board').hidden || this.#board?.refresh(), REPLAY_AFTER);
  }
}
