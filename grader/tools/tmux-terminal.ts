import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { CI_VARIABLES } from '../util/ci-variables.ts';

export type TerminalOptions = {
  readonly folder: string;
  readonly rows?: number;
  readonly columns?: number;
  readonly env?: Readonly<Record<string, string>>;
};

const CTRL_C = '\u0003';

export const hasTmux = (): boolean => spawnSync('tmux', ['-V']).status === 0;

/** A real terminal with one command in it, for tests, benchmarks and pictures. It needs tmux. */
export class TmuxTerminal {
  /** Each terminal has a tmux server of its own, whose socket and log are in this folder. */
  readonly #scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'tmux-'));
  readonly #log = path.join(this.#scratch, 'output');
  readonly #env: NodeJS.ProcessEnv;
  #bytesRead = 0;

  constructor(
    command: readonly string[],
    { folder, rows = 24, columns = 80, env }: TerminalOptions,
  ) {
    const inherited = Object.entries(process.env).filter(([name]) => !CI_VARIABLES.includes(name));
    this.#env = { ...Object.fromEntries(inherited), LC_ALL: 'C.UTF-8', INIT_CWD: folder, ...env };
    fs.writeFileSync(this.#log, '');
    const size = ['-x', String(columns), '-y', String(rows)];
    const steps = [
      ['set', '-g', 'status', 'off'],
      ['set', '-g', 'remain-on-exit', 'on'],
      ['set', '-gq', 'remain-on-exit-format', ''],
      ['new-session', '-d', ...size, '-c', folder, ...command],
      ['pipe-pane', `cat >> '${this.#log}'`],
    ];
    this.#run(...steps.flatMap((step) => [...step, ';']));
  }

  #run(...args: readonly string[]): string {
    const socket = path.join(this.#scratch, 'socket');
    const options = { encoding: 'utf8', env: this.#env } as const;
    return execFileSync('tmux', ['-u', '-f', '/dev/null', '-S', socket, ...args], options);
  }

  /** Returns what is visible now. */
  readScreen({ hasColors = false } = {}): string {
    return this.#run('capture-pane', '-p', ...(hasColors ? ['-e'] : [])).trimEnd();
  }

  /** Returns all that has been printed since `forgetOutput`, even if it has been erased. */
  readOutput(): string {
    return stripVTControlCharacters(fs.readFileSync(this.#log).toString('utf8', this.#bytesRead));
  }

  forgetOutput(): void {
    this.#bytesRead = fs.statSync(this.#log).size;
  }

  /** Sends text in one piece, as a key or a paste does. */
  send(text: string): void {
    this.#run('send-keys', '-l', text);
  }

  resize(rows: number, columns: number): void {
    this.#run('resize-window', '-x', String(columns), '-y', String(rows));
  }

  get pid(): number {
    return Number(this.#run('display-message', '-p', '#{pane_pid}'));
  }

  get hasEnded(): boolean {
    return this.#run('display-message', '-p', '#{pane_dead}').trim() === '1';
  }

  /** Ends the command and waits for it, so that it writes no more files. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.hasEnded) this.send(CTRL_C);
    while (!this.hasEnded) await sleep(20);
    this.#run('kill-server');
    fs.rmSync(this.#scratch, { recursive: true, force: true });
  }
}
