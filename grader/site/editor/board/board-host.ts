import type { LineMark } from '../../../viewer/run/line-marks.ts';
import type { Files } from '../editor-data.ts';

/** What the board needs to know about the student's work. */
export type BoardWork = {
  readonly files: Files;
  /** The steps that have passed at some time. */
  readonly passed: readonly string[];
};

/** The page around the board: the editor, or the page of `npm run play -- --by-hand`. */
export type BoardHost = {
  readonly lab: string;
  readonly steps: readonly { readonly id: string; readonly title: string }[];
  read(): BoardWork;
  recall(): string | undefined;
  remember(text: string): void;
  /** Without an editor, the board shows the code itself. */
  readonly editor?: {
    /** @param isQuiet whether to stay on the open file and line, as the student is typing */
    mark(marks: readonly LineMark[], files: Files, isQuiet: boolean): void;
    goTo(file: string, line: number): void;
  };
};

/** What the server of `--by-hand` reads from the disk. */
export type DiskWork = BoardWork & Pick<BoardHost, 'steps'>;

/** The window of the editor's iframe. `refresh` makes the board read the work again. */
export type BoardFrame = { openBoard?: (host: BoardHost) => { refresh(): void } };
