import type { EventOf, NodeId, Plain } from '#harness';
import type { ReceivedReply, OutcomeQuery, Call, Request } from './calls.ts';
import type { NodeState } from './node-state.ts';
import type { BankLedger, SavedBooks, ExecutedStep, SaveEvent } from './ledger.ts';

/** A reply that a server's own code sent. */
export type SentReply = {
  readonly event: EventOf<'send'>;
  readonly server: BankLedger;
  readonly life: number;
  readonly to: NodeId;
  readonly id: string;
  readonly result: Plain;
  /** The calls whose requests carried its id: one, where ids name calls. */
  readonly calls: readonly Call[];
};

/** Told of what happened, after the facts know of it. */
export type RunWatcher = {
  /** An application made a call, or intends one. */
  readonly onCall?: (call: Call) => void;
  readonly onSettled?: (call: Call, event: EventOf<'return'>) => void;
  readonly onIntendReturned?: (call: Call) => void;
  readonly onOutcomeAsked?: (asked: OutcomeQuery) => void;
  readonly onOutcomeReported?: (call: Call, event: EventOf<'return'>) => void;
  readonly onForgotten?: (call: Call, node: NodeState) => void;
  /** A datagram leaves a node whose own code sent it. */
  readonly onSend?: (event: EventOf<'send'>) => void;
  readonly onRequestSent?: (request: Request) => void;
  readonly onReplySent?: (reply: SentReply) => void;
  readonly onReplyReceived?: (call: Call, answer: ReceivedReply) => void;
  readonly onStep?: (server: BankLedger, memo: string, step: ExecutedStep) => void;
  readonly onBooksSaved?: (saved: SavedBooks) => void;
  /** The memory cell of a node, as it became durable. */
  readonly onMemorySaved?: (node: NodeState, event: SaveEvent, memory: Plain) => void;
  /** A node begins a life, or goes on after a pause. */
  readonly onAwake?: (node: NodeState, started: boolean) => void;
  readonly onCrash?: (node: NodeState) => void;
  readonly onCalm?: () => void;
  readonly onFinish?: () => void;
};
