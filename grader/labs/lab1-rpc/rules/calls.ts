/** Calls, requests and replies, each with the trace event that a proof cites. */
import type { EventOf, MessageId, Millis, NodeId, Plain } from '#harness';
import type { Evidence } from '../../../kit/monitor.ts';
import { cite, toText } from '../../../kit/values.ts';

/**
 * What an application asked for, known by its memo: a call of one life, or an intent that
 * outlives it.
 */
export type Call = {
  readonly event: EventOf<'invoke'>;
  readonly memo: string;
  readonly node: NodeId;
  readonly life: number;
  /** Which client of its node, in which life. */
  readonly client: string;
  readonly to: NodeId;
  readonly method: string;
  readonly args: Plain;
  readonly at: Millis;
  /** Infinity for an intent. */
  readonly deadline: Millis;
  /** Its node's own time when it was made: see `awakeTime`. */
  readonly awakeBefore: Millis;
  readonly intent?: Intent;
  /** Requests for it carried these. */
  readonly ids: Set<string>;
  readonly requests: Map<MessageId, Request>;
  first?: Request;
  last?: Request;
  /** The genuine requests that reached its server, and the server's latest reply. */
  readonly requestArrivals: EventOf<'deliver'>[];
  lastReplySent?: EventOf<'send'>;
  /** What has come to its node under one of its ids. */
  readonly receivedReplies: ReceivedReply[];
  /** The first intact reply in the latest life that received one, even if the call was over. */
  firstReplyInLife?: EventOf<'deliver'>;
  settled?: EventOf<'return'>;
  /** Settled, or its life has ended; an intent is over when it is forgotten. */
  isOver: boolean;
};

export type Intent = {
  /** As reports show it. */
  readonly name: string;
  /** How often its node's memory had become durable when it was intended. */
  readonly memoriesBefore: number;
  /** `intend` has returned: it will be done, whatever crashes. */
  promised?: EventOf<'return'>;
  reportedOutcome?: EventOf<'return'>;
  forgotten?: EventOf<'invoke'>;
};

/** A request that a node's own code sent. */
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
  /** What its client says beside the call. */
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
  /** Its sender said it, to this node. */
  readonly isGenuine: boolean;
  /** Nobody laid a hand on it: a seal may refuse the others. */
  readonly isUntouched: boolean;
  /** Its id names other calls too, so whose answer it is only its value can tell. */
  readonly hasSharedId: boolean;
};

/** An application waits for the outcome of an intent. */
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
  cite(event, `${memo} returns ${toText(event.value)}`);
