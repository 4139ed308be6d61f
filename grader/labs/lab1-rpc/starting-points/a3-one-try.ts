/** Starting point for step A3: calls time out at their deadline, but are never retried. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { laterParts } from './a1-skeleton.ts';
import { EqualPauses } from './a4-equal-pauses.ts';

export class OneTry extends EqualPauses {
  protected override shouldRetry(call: OpenCall): boolean {
    return call.tries === 0;
  }
}

export const start = startWith({ ...laterParts, createClient: (env) => new OneTry(env) });
