import type { EventOf, NodeId, Plain } from '#harness';
import type { ReceivedReply, OutcomeQuery, Call, Request } from './calls.ts';
import type { NodeState } from './node-state.ts';
import type { BankLedger, SavedBooks, ExecutedStep, SaveEvent } from './ledger.ts';

/** A reply that the program sent, as opposed to one that the scenario forged. */
export type SentReply = {
  readonly event: EventOf<'send'>;
  readonly server: BankLedger;
  readonly life: number;
  readonly to: NodeId;
  readonly id: string;
  readonly result: Plain;
  /** The calls whose requests used this ID. There are several only if the client reused the ID. */
  readonly calls: readonly Call[];
};

/** The callbacks through which `RunFacts` notifies a group of rules. */
export type RunWatcher = {
  /** An application made a call or submitted an intent. */
  readonly onCall?: (call: Call) => void;
  readonly onSettled?: (call: Call, event: EventOf<'return'>) => void;
  readonly onIntendReturned?: (call: Call) => void;
  readonly onOutcomeAsked?: (asked: OutcomeQuery) => void;
  readonly onOutcomeReported?: (call: Call, event: EventOf<'return'>) => void;
  readonly onForgotten?: (call: Call, node: NodeState) => void;
  /** The program sent a datagram. Not called for forged ones. */
  readonly onSend?: (event: EventOf<'send'>) => void;
  readonly onRequestSent?: (request: Request) => void;
  readonly onReplySent?: (reply: SentReply) => void;
  readonly onReplyReceived?: (call: Call, answer: ReceivedReply) => void;
  readonly onStep?: (server: BankLedger, memo: string, step: ExecutedStep) => void;
  readonly onBooksSaved?: (saved: SavedBooks) => void;
  /** A save of a node's `memory` cell became durable. */
  readonly onMemorySaved?: (node: NodeState, event: SaveEvent, memory: Plain) => void;
  /** A node started, or resumed after a pause. */
  readonly onAwake?: (node: NodeState, started: boolean) => void;
  readonly onCrash?: (node: NodeState) => void;
  readonly onCalm?: () => void;
  readonly onFinish?: () => void;
};
