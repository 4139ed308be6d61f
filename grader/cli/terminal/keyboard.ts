const CTRL_C = '\u0003';
const ENDS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const ESCAPE = '\u001B';
const BACKSPACES = ['\b', '\u007F'];
/** What arrows and their like send begins with Escape, and means none of our keys. */
// oxlint-disable-next-line no-control-regex -- that is the key
const SPECIAL_KEYS = /\u001B(?:\[[\d;]*[A-Za-z~]|O[A-Z])/g;

/** A line that is being typed, and who waits for it. */
type OpenLine = { text: string; show(text: string): void; end(text: string | undefined): void };

/** Keys that act immediately. Without a terminal, the letters of a pipe do the same. */
export class Keyboard {
  /** Resolves when the user, or the system, wants an end. */
  readonly end: Promise<void>;
  #line: OpenLine | undefined;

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

  /** Until the next Enter, keys are letters. Resolves with undefined after Escape. */
  readLine(show: (text: string) => void): Promise<string | undefined> {
    show('');
    return new Promise((end) => (this.#line = { text: '', show, end }));
  }

  #type(key: string, line: OpenLine): void {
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
    // A pipe that is still open would keep this process.
    stdin.destroy();
  }
}
