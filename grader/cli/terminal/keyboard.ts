const CTRL_C = '\u0003';
const ENDS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const ESCAPE = '\u001B';
const BACKSPACES = ['\b', '\u007F'];
/** Matches the escape sequences of arrow and function keys, which we ignore. */
// oxlint-disable-next-line no-control-regex -- these sequences start with ESC
const SPECIAL_KEYS = /\u001B(?:\[[\d;]*[A-Za-z~]|O[A-Z])/g;

/** A pending `readLine` call: the text typed so far, and its callbacks. */
type PendingLine = { text: string; show(text: string): void; end(text: string | undefined): void };

/** Handles keypresses without waiting for Enter. Piped characters count as keypresses too. */
export class Keyboard {
  /** Resolves on `q`, Ctrl-C or a termination signal. */
  readonly end: Promise<void>;
  #line: PendingLine | undefined;

  constructor(press: (key: string) => void) {
    const { stdin } = process;
    if (stdin.isTTY) stdin.setRawMode(true);
    this.end = new Promise((resolve) => {
      for (const signal of ENDS) process.on(signal, () => resolve());
      stdin.on('data', (data: Buffer) => {
        for (const key of data.toString().replaceAll(SPECIAL_KEYS, ''))
          if (key === CTRL_C || (key === 'q' && !this.#line)) resolve();
          else if (this.#line) this.#type(key, this.#line);
          else press(key);
      });
    });
  }

  /** Reads a line of text with shortcuts disabled. Resolves to undefined on Escape. */
  readLine(show: (text: string) => void): Promise<string | undefined> {
    show('');
    return new Promise((end) => (this.#line = { text: '', show, end }));
  }

  #type(key: string, line: PendingLine): void {
    if (key === '\r' || key === '\n' || key === ESCAPE) {
      this.#line = undefined;
      return line.end(key === ESCAPE ? undefined : line.text);
    }
    line.text = BACKSPACES.includes(key) ? line.text.slice(0, -1) : line.text + key;
    line.show(line.text);
  }

  close(): void {
    const { stdin } = process;
    stdin.removeAllListeners('data');
    if (stdin.isTTY) stdin.setRawMode(false);
    // An open pipe would keep the process alive.
    stdin.destroy();
  }
}
