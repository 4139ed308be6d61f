/**
 * Starting point for step A2: replies are matched to calls, but a call without a reply never ends.
 */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { laterParts } from './a1-skeleton.ts';
import { OneTry } from './a3-one-try.ts';

class NoDeadline extends OneTry {
  protected override giveUp(): void {
    // Implemented in step A2.
  }
}

export const start = startWith({ ...laterParts, createClient: (env) => new NoDeadline(env) });
