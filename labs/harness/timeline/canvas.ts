import { splitColumns } from './text.ts';

export type TextStyle = 'plain' | 'dim' | 'bold' | 'red' | 'green' | 'yellow' | 'cyan';

const ANSI: { readonly [style in TextStyle]: string } = {
  plain: '',
  dim: '2',
  bold: '1',
  red: '1;31',
  green: '32',
  yellow: '33',
  cyan: '36',
};

const RESET = '\x1b[0m';

/** One line of a text diagram, with a cell for each terminal column. */
export class CanvasLine {
  readonly #cells: string[];
  readonly #styles: TextStyle[];

  constructor(width: number) {
    this.#cells = Array<string>(Math.floor(width)).fill(' ');
    this.#styles = Array<TextStyle>(Math.floor(width)).fill('plain');
  }

  /** Draws text starting at column `x`, overwriting existing cells and clipping at the edges. */
  draw(x: number, text: string, style: TextStyle = 'plain'): void {
    for (const [i, cell] of splitColumns(text).entries()) {
      if (x + i < 0 || x + i >= this.#cells.length) continue;
      this.#cells[x + i] = cell;
      this.#styles[x + i] = style;
    }
  }

  render(color: boolean): string {
    if (!color) return this.#cells.join('').trimEnd();
    let text = '';
    let style: TextStyle = 'plain';
    for (const [i, cell] of this.#cells.entries()) {
      const next: TextStyle = cell === ' ' ? style : (this.#styles[i] ?? 'plain');
      if (next !== style && style !== 'plain') text += RESET;
      if (next !== style && next !== 'plain') text += `\x1b[${ANSI[next]}m`;
      style = next;
      text += cell;
    }
    return text.trimEnd() + (style === 'plain' ? '' : RESET);
  }
}

/** The characters used to draw a diagram. */
export type Glyphs = { readonly [name in keyof typeof UNICODE]: string };

const UNICODE = {
  up: '│',
  paused: '┆',
  saving: '║',
  line: '─',
  cross: '┼',
  outRight: '├',
  outLeft: '┤',
  right: '▶',
  left: '◀',
  turnRight: '╮',
  fromLeft: '╰',
  turnLeft: '╭',
  fromRight: '╯',
  lost: '✗',
  crash: '╳',
  start: '●',
  invoke: '▽',
  return: '△',
  saved: '■',
  faultBegin: '┏',
  fault: '┃',
  faultEnd: '┗',
  gap: '⋮',
  note: '—',
  ellipsis: '…',
};

const ASCII: Glyphs = {
  up: '|',
  paused: ':',
  saving: '#',
  line: '-',
  cross: '+',
  outRight: '+',
  outLeft: '+',
  right: '>',
  left: '<',
  turnRight: '.',
  fromLeft: '`',
  turnLeft: '.',
  fromRight: "'",
  lost: 'x',
  crash: 'X',
  start: 'o',
  invoke: 'v',
  return: '^',
  saved: '=',
  faultBegin: '+',
  fault: '|',
  faultEnd: '+',
  gap: ':',
  note: '--',
  ellipsis: '...',
};

export const chooseGlyphs = (unicode: boolean): Glyphs => (unicode ? UNICODE : ASCII);
