/** Starting point for step A4: the client retries at a fixed interval. */
import type { Millis } from '#harness';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { laterParts } from './a1-skeleton.ts';
import { IgnoresRefusals } from './a5-ignores-refusals.ts';

export class EqualPauses extends IgnoresRefusals {
  protected override nextPause(): Millis {
    return 500;
  }
}

export const start = startWith({ ...laterParts, createClient: (env) => new EqualPauses(env) });
