/** The replicated log of calls. The primary answers a call only once the backup has it too. */
import type { Millis } from '#harness';
import type { Value } from '../../../../../labs/lab7-project/types.ts';
import type { Command, Copy, Outcome, ServerEnv, View } from './protocol.ts';

/** A little more than the slowest round trip. */
export const ROUND_TRIP: Millis = 120;

function applyCommand(held: Value, command: Command): Value {
  if (command.kind === 'get') return held;
  return command.kind === 'put' || command.expected === held ? command.value : held;
}

export class Replica {
  readonly #env: ServerEnv;
  #view: View;
  #log: Command[] = [];
  /** On a backup, the view in which the log was received. */
  #logView = 0;
  /** On a primary, the number of commands that the current backup has acknowledged. */
  #copied = 0;
  #ready = 0;

  constructor(env: ServerEnv, view: View) {
    this.#env = env;
    this.#view = view;
    env.rpc.handle('Execute', (command) => this.#execute(command));
    env.rpc.handle('Copy', (copy) => this.#takeCopy(copy));
  }

  get view(): View {
    return this.#view;
  }

  /** The last view in which this server, as primary, has brought its backup up to date. */
  get ready(): number {
    return this.#ready;
  }

  learn(view: View): void {
    if (view.number <= this.#view.number) return;
    this.#view = view;
    this.#copied = 0;
  }

  /**
   * Sends unacknowledged commands to the backup, if there is one. Returns whether this server is
   * still the primary and the backup has received them.
   */
  async updateBackup(): Promise<boolean> {
    const [view, from, { length }] = [this.#view, this.#copied, this.#log];
    if (view.primary !== this.#env.id) return false;
    if (view.backup !== null) {
      const copy: Copy = { view, from, commands: this.#log.slice(from) };
      const reply = await this.#env.rpc.call(view.backup, 'Copy', copy, { timeout: ROUND_TRIP });
      if (reply !== true || view !== this.#view) return false;
    }
    this.#copied = Math.max(this.#copied, length);
    this.#ready = view.number;
    return true;
  }

  /**
   * Executes a command. Even a `get` goes through the backup, so that a deposed primary can't
   * answer it.
   */
  async #execute(command: Command): Promise<Outcome> {
    if (this.#view.primary !== this.#env.id) return { view: this.#view };
    let index = this.#log.findIndex(({ id }) => id === command.id);
    if (index < 0) index = this.#log.push(command) - 1;
    const earlier = this.#log.slice(0, index).filter(({ key }) => key === command.key);
    const found = earlier.reduce(applyCommand, null);
    const isSafe = index < this.#copied || (await this.updateBackup());
    return { view: this.#view, ...(isSafe && { found }) };
  }

  /** Accepts commands from the primary. Rejects old views, to fence off a deposed primary. */
  #takeCopy({ view, from, commands }: Copy): boolean {
    this.learn(view);
    if (view.number < this.#view.number) return false;
    if (view.number > this.#logView) [this.#log, this.#logView] = [[], view.number];
    this.#log.push(...commands.slice(this.#log.length - from));
    return true;
  }
}
