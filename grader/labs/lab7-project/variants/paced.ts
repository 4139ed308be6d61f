/** The solution, with a loop on each node that wakes up on a timer to handle what has arrived. */
import type { Millis } from '#harness';
import type { Start } from '../../../../labs/lab7-project/types.ts';
import { start } from '../../../../solutions/lab7-project/index.ts';
import { pollInbox } from '../../poll-inbox.ts';

export function startWithPace({ inbox }: { readonly inbox: Millis }): Start {
  return (env, config) => start(pollInbox(env, inbox), config);
}
