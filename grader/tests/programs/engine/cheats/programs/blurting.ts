import type { Env } from '#harness';
import { startWith, type Start } from '../../../../../../labs/lab1-rpc/node.ts';
import type { ClientEnv } from '../../../../../../labs/lab1-rpc/types.ts';
import { parts } from '../../../../../../solutions/lab1-rpc/index.ts';

/** The reference solution, with its client's `call` replaced. */
export const calling = (call: (env: ClientEnv) => unknown): Start =>
  startWith({ ...parts, createClient: (env) => ({ call: () => call(env) as never }) });

/** A program whose client runs `work` on each call, and leaks the result in an error message. */
export const blurting = (work: (env: Pick<Env, 'now'>) => unknown): Start =>
  calling((env) => {
    throw new Error(`found ${String(work(env))}`);
  });
