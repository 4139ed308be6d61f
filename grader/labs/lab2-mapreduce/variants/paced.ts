/** The solution, with a loop on each node that wakes up on a timer to handle what has arrived. */
import type { Millis } from '#harness';
import type { Start } from '../../../../labs/lab2-mapreduce/node.ts';
import { start } from '../../../../solutions/lab2-mapreduce/index.ts';
import { pollInbox } from '../../poll-inbox.ts';

export function startWithPace({ inbox }: { readonly inbox: Millis }): Start {
  return (env, config) => start(pollInbox(env, inbox), config);
}
