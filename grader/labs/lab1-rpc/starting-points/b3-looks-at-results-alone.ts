/**
 * Starting point for step B3: a duplicate that arrives while its call is in progress is executed
 * again.
 */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { laterParts } from './a1-skeleton.ts';
import { LastResult } from './b4-last-result.ts';
import { createClient } from './c2-keeps-all.ts';

class LooksAtResultsAlone extends LastResult {
  protected override isInProgress(): boolean {
    return false;
  }
}

export const start = startWith({
  ...laterParts,
  createClient,
  createServer: (env, service) => new LooksAtResultsAlone(env, service).serve(),
});
