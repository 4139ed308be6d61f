/** A server that replies `unknown` as soon as step A2 allows. */
import type { Plain } from '#harness';
import { startWith } from '../../../../../labs/lab4-kv/node.ts';
import type { CreateReplica, Submitted } from '../../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer } from '../../../../../solutions/lab4-kv/reads.ts';
import { LogReplica } from '../../../../../solutions/lab4-kv/replica.ts';
import { createServerOf } from '../../../../../solutions/lab4-kv/server.ts';

const TIMEOUT = 100;

export const withShortTimeout = (Base: typeof LogReplica): typeof LogReplica =>
  class extends Base {
    override submit(command: Plain): Promise<Submitted> {
      const submitted = super.submit(command);
      const timeout = this.env.sleep(TIMEOUT).then(() => ({ status: 'unknown' }) as const);
      return Promise.race([submitted, timeout]);
    }
  };

const Variant = withShortTimeout(LogReplica);

const createReplica: CreateReplica = (...args) => new Variant(...args);
const halves = { createReplica, kv: parts.kv };

export const start = startWith({
  ...parts,
  ...halves,
  createServer: createServerOf(halves),
  createReadIndexServer: (...args) => new ReadIndexServer(...args, halves).start(),
});
