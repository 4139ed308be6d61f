import type { SessionRow } from '../../../cluster/session.ts';
import { clusterTable } from './cluster-table.ts';
import { wrapText, type TerminalStyle } from '../../../formats/text/terminal-style.ts';

/** How many recent messages to show below the table. */
const MAX_SENTENCES = 4;
const MAX_WIDTH = 80;

export type Screen = {
  /** Shows the cluster's current state. */
  update(rows: readonly SessionRow[], use: string): void;
  say(sentence: string): void;
};

/** Redraws the status table in place, for interactive terminals. */
export class LiveScreen implements Screen {
  readonly #style: TerminalStyle;
  readonly #keys: string;
  readonly #write: (text: string) => void;
  #sentences: string[] = [];
  #height = 0;

  constructor(style: TerminalStyle, keys: string, write: (text: string) => void) {
    this.#style = style;
    this.#keys = keys;
    this.#write = write;
  }

  say(sentence: string): void {
    this.#sentences = [...this.#sentences, sentence].slice(-MAX_SENTENCES);
  }

  update(rows: readonly SessionRow[], use: string): void {
    const { bold, dim, green, red } = this.#style;
    // Truncate long lines, because wrapping would throw off the cursor position on the next redraw.
    const width = Math.min(MAX_WIDTH, this.#style.width);
    const [head = '', ...body] = clusterTable(rows).map((line) => line.slice(0, width));
    const paint = { leader: green, down: red } as Readonly<Record<string, (_: string) => string>>;
    const lines = [
      dim(head),
      ...body.map((line, i) => paint[rows[i]?.state ?? '']?.(line) ?? line),
      '',
      ...wrapText(use, width),
      ...this.#sentences.flatMap((sentence) => wrapText(sentence, width).map(bold)),
      ...this.#keys.split('\n').map((line) => dim(line.slice(0, width))),
    ];
    const back = this.#height > 0 ? `\u001B[${this.#height}A\u001B[J` : '';
    this.#height = lines.length;
    this.#write(`${back}${lines.join('\n')}\n`);
  }
}

/** Prints one line per state change, for files and pipes. */
export class PlainScreen implements Screen {
  readonly #write: (text: string) => void;
  readonly #last = new Map<string, string>();

  constructor(write: (text: string) => void) {
    this.#write = write;
  }

  say(sentence: string): void {
    this.#write(`${sentence}\n`);
  }

  update(rows: readonly SessionRow[]): void {
    for (const { node, state, facts, summary } of rows) {
      const { term, redis } = facts;
      const role = term === undefined ? state : `${state} in term ${term}`;
      const now = summary ?? (redis ? `${role}, Redis port ${redis}` : role);
      if (this.#last.get(node) !== now) this.#write(`${node}: ${now}\n`);
      this.#last.set(node, now);
    }
  }
}
