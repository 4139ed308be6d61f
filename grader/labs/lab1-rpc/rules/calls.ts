/** Types for calls, requests and replies. Each keeps its trace event for use in failure reports. */
import type { EventOf, MessageId, Millis, NodeId, Plain } from '#harness';
import type { Evidence } from '../../../kit/monitor.ts';
import { cite, formatResult } from '../../../kit/values.ts';

/**
 * An application's call, identified by its memo. An ordinary call ends when its node crashes, but
 * an intent survives restarts.
 */
export type Call = {
  readonly event: EventOf<'invoke'>;
  readonly memo: string;
  readonly node: NodeId;
  readonly life: number;
  /** Identifies the client object within its node. The value changes on each restart. */
  readonly client: string;
  readonly to: NodeId;
  readonly method: string;
  readonly args: Plain;
  readonly at: Millis;
  /** Infinity for an intent. */
  readonly deadline: Millis;
  /** The node's `awakeTime` when the call was made. */
  readonly awakeBefore: Millis;
  readonly intent?: Intent;
  /** The request IDs that the client has used for this call. */
  readonly ids: Set<string>;
  readonly requests: Map<MessageId, Request>;
  first?: Request;
  last?: Request;
  /** The genuine requests for this call that reached the server. */
  readonly requestArrivals: EventOf<'deliver'>[];
  lastReplySent?: EventOf<'send'>;
  /** The replies to this call, matched by ID, that the client received before the call ended. */
  readonly receivedReplies: ReceivedReply[];
  /**
   * The first reply that the client received, ignoring injected or altered ones. It is recorded
   * even if the call has ended. After a client restart, the next reply replaces it.
   */
  firstReplyInLife?: EventOf<'deliver'>;
  settled?: EventOf<'return'>;
  /** A call is over once it returns or its node crashes. An intent is over once it's forgotten. */
  isOver: boolean;
};

export type Intent = {
  /** The intent's name, formatted for reports. */
  readonly name: string;
  /** The node's `memorySaves` count when `intend` was called. */
  readonly memoriesBefore: number;
  /** Set when `intend` returns. From then on, the intent must be carried out despite crashes. */
  promised?: EventOf<'return'>;
  reportedOutcome?: EventOf<'return'>;
  forgotten?: EventOf<'invoke'>;
};

/** A request that the program sent, as opposed to one that the scenario forged. */
export type Request = {
  readonly event: EventOf<'send'>;
  readonly at: Millis;
  readonly node: NodeId;
  readonly life: number;
  readonly to: NodeId;
  readonly id: string;
  readonly memo: string;
  readonly method: string;
  readonly args: Plain;
  /** The request's `extra` field, whose format the student defines. */
  readonly extra: Plain | undefined;
  readonly call: Call | undefined;
};

/** A reply that has reached a client's node. */
export type ReceivedReply = {
  readonly event: EventOf<'deliver'>;
  readonly at: Millis;
  readonly from: NodeId;
  readonly id: string;
  readonly status: string;
  readonly value: Plain | undefined;
  /** Whether the server really sent this content to this node. A replayed copy counts. */
  readonly isGenuine: boolean;
  /** Whether the reply was neither injected nor tampered with, so the client must accept it. */
  readonly isUntouched: boolean;
  /** Whether several calls used this request ID. If so, we match the reply to a call by value. */
  readonly hasSharedId: boolean;
};

/** An application's request for the outcome of an intent. */
export type OutcomeQuery = {
  readonly event: EventOf<'invoke'>;
  readonly call: Call;
  isAnswered: boolean;
};

export const describeCall = ({ method, memo, node }: Call): string =>
  `${method} ${memo} of ${node}`;

export const citeCall = ({ event, intent, method, memo }: Call): Evidence =>
  cite(
    event,
    intent
      ? `the application calls intend(${intent.name}) for ${method} ${memo}`
      : `the application calls ${method} ${memo}`,
  );

export const citeRequest = ({ event, id, method, memo, to }: Request): Evidence =>
  cite(event, `sends ${method} ${memo} to ${to} with ID ${id}`);

export const citeReturn = ({ memo }: Call, event: EventOf<'return'>): Evidence =>
  cite(event, `${memo} returns ${formatResult(event)}`);
