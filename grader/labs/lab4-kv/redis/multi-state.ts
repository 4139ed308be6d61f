/** One connection's part in transactions: its open MULTI, and the keys that it watches. */
import { OK, TRANSACTION_COMMANDS } from './commands.ts';
import { MAX_COMMAND, RedisError, Unsupported, type Command, type Reply } from './protocol.ts';
import type { TimeLimit } from './time-limit.ts';
import type { Stored, Transactions } from './transactions.ts';

/** A store's transactions, or else a sentence that says how to get them. */
export type TransactionSupport = Transactions | string;

const MAX_COMMANDS = 1000;

type OpenBlock = { readonly commands: Command[]; bytes: number; hasFailed: boolean };

const abort = (reason: string): RedisError =>
  new RedisError(`EXECABORT Transaction discarded because of: ${reason}`);

export class MultiState {
  readonly #support: TransactionSupport;
  /** Set between MULTI and EXEC. */
  #block: OpenBlock | undefined;
  #watched: Stored = new Map();
  /** If so, EXEC must not run, since the client may be relying on the WATCH. */
  #hasWatchFailed = false;

  constructor(support: TransactionSupport) {
    this.#support = support;
  }

  /** Whether the command is one for `run`, because it is about transactions or is part of one. */
  handles(name: string): boolean {
    if (this.#block) return name !== 'QUIT';
    // With transactions, MSET is an ordinary command.
    return TRANSACTION_COMMANDS.has(name) && (name !== 'MSET' || typeof this.#support === 'string');
  }

  /** @param name the command's name, in upper case @throws RedisError */
  async run(name: string, command: Command, limit: TimeLimit): Promise<Reply> {
    const args = command.slice(1);
    if (name === 'EXEC') return this.#execute(args, limit);
    if (name === 'DISCARD' && args.length === 0) return this.#discard();
    if (this.#block) return this.#enqueue(this.#block, name, command);
    if (name === 'MULTI') return this.#begin(command);
    this.#requireTransactions().check(command);
    if (name === 'WATCH') await this.#watch(args, limit);
    else this.#reset();
    return OK;
  }

  #requireTransactions(): Transactions {
    if (typeof this.#support !== 'string') return this.#support;
    throw new RedisError(`ERR nothing was executed: ${this.#support}`);
  }

  /**
   * A block begins even in a store without transactions. Clients send a whole block at once, so its
   * commands would otherwise take effect while the client reported a failure.
   */
  #begin(command: Command): Reply {
    const support = this.#support;
    if (typeof support !== 'string') support.check(command);
    this.#block = { commands: [], bytes: 0, hasFailed: false };
    if (typeof support !== 'string') return OK;
    throw new RedisError(
      `ERR commands between MULTI and EXEC or DISCARD are not executed: ${support}. ` +
        'Or send the commands without MULTI (in Python: pipeline(transaction=False))',
    );
  }

  #enqueue(block: OpenBlock, name: string, command: Command): Reply {
    try {
      this.#requireTransactions().check(command);
      block.bytes += command.reduce((sum, word) => sum + word.length, 0);
      if (block.commands.length >= MAX_COMMANDS || block.bytes > MAX_COMMAND)
        throw new RedisError(
          `ERR a transaction is limited to ${MAX_COMMANDS} commands and ${MAX_COMMAND} bytes`,
        );
    } catch (error) {
      block.hasFailed = true;
      throw error;
    }
    // As in Redis, these two errors don't discard the block.
    if (name === 'MULTI') throw new RedisError('ERR MULTI calls can not be nested');
    if (name === 'WATCH') throw new RedisError('ERR WATCH inside MULTI is not allowed');
    block.commands.push(command);
    return { status: 'QUEUED' };
  }

  async #watch(names: Command, limit: TimeLimit): Promise<void> {
    try {
      this.#watched = await this.#requireTransactions().watch(this.#watched, names, limit);
    } catch (error) {
      this.#hasWatchFailed = true;
      throw error;
    }
  }

  #reset(): void {
    this.#block = undefined;
    this.#watched = new Map();
    this.#hasWatchFailed = false;
  }

  #discard(): Reply {
    if (!this.#block) throw new RedisError('ERR DISCARD without MULTI');
    this.#reset();
    return OK;
  }

  async #execute(args: Command, limit: TimeLimit): Promise<Reply> {
    const block = this.#block;
    const watched = this.#watched;
    const hasWatchFailed = this.#hasWatchFailed;
    if (!block && args.length === 0) throw new RedisError('ERR EXEC without MULTI');
    this.#reset();
    if (!block || args.length > 0) throw abort('wrong number of arguments. Use: EXEC');
    if (typeof this.#support === 'string')
      throw new RedisError(`EXECABORT Transaction discarded: ${this.#support}`);
    if (block.hasFailed)
      throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
    if (hasWatchFailed) return null;
    try {
      return await this.#support.run({ commands: block.commands, watched }, limit);
    } catch (error) {
      throw error instanceof Unsupported ? abort(error.message) : error;
    }
  }
}
