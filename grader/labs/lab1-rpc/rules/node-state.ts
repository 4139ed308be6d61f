import type { Millis } from '#harness';
import { NodeFacts } from '../../../kit/facts.ts';
import type { Call, OutcomeQuery, ReceivedReply } from './calls.ts';

/** The state that the rules track for each client or server node. */
export class NodeState extends NodeFacts {
  /** The calls made since the last restart that haven't ended. */
  readonly openCalls = new Set<Call>();
  readonly intents = new Map<string, Call>();
  readonly outcomeQueries = new Set<OutcomeQuery>();
  /** The most recent replies, so that a report can show where a wrong outcome came from. */
  readonly recentReplies: (ReceivedReply & { readonly calls: readonly Call[] })[] = [];
  /** The number of durable saves of the node's `memory` cell. */
  memorySaves = 0;

  /** A crash ends the node's pending calls, but not its intents. */
  override endLife(at: Millis): void {
    super.endLife(at);
    for (const call of this.openCalls) if (!call.intent) call.isOver = true;
    this.openCalls.clear();
    this.outcomeQueries.clear();
  }
}
