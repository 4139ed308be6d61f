/** What happens in a run, in the words of Raft. */
import type { EventOf, Millis, Plain } from '#harness';
import type { SchemaError } from '../../../../kit/values.ts';
import type { Command, Index, Proposed, Snapshot } from '../../../../../labs/lab3-raft/types.ts';
import type { LogChange, ServerDisk } from './server-disk.ts';
import type { DeliveredRequest, NodeEvent, ReceivedReply, SentRequest } from './requests.ts';
import type { ServerState } from './server-state.ts';
import type { ReplyBody } from '../wire/wire.ts';

/** A server answers a request that came to it. */
export type SentReply = ReplyBody & {
  readonly event: EventOf<'send'>;
  readonly server: ServerState;
  readonly delivery: DeliveredRequest;
  readonly at: Millis;
};

/** An answer has come to who asked, and is read. */
export type DeliveredReply = ReceivedReply & { readonly server: ServerState };

/** A save is on the disk; `before`: what was there. */
export type DurableSave = LogChange & {
  readonly event: EventOf<'durable' | 'torn'>;
  readonly server: ServerState;
  readonly at: Millis;
  readonly cells: { readonly [cell: string]: Plain };
  readonly before: ServerDisk;
  /** The first entry that might have been cut. */
  readonly truncatableFrom: Index;
};

export type AcceptedProposal = {
  readonly event: EventOf<'return'>;
  readonly server: ServerState;
  readonly at: Millis;
  readonly command: Command;
  readonly proposed: Proposed;
};

/**
 * Told of an event before the facts take it in, but for `saved`, which is told when the disk has
 * changed. Puppets, whom the story plays, are told of as the others are when they speak as servers
 * to servers; what they do is never judged.
 */
export type RunWatcher = {
  /** A datagram leaves a server that is no puppet; what is wrong with it ends the run. */
  readonly onSend?: (event: EventOf<'send'>, wrong: SchemaError | undefined) => void;
  readonly onRequest?: (request: SentRequest, server: ServerState) => void;
  readonly onReply?: (reply: SentReply) => void;
  /** A request has reached a server. */
  readonly onRequestDelivered?: (delivery: DeliveredRequest, server: ServerState) => void;
  /** A server asks for a pre-vote in `term`. */
  readonly onPreVote?: (server: ServerState, term: number, event: EventOf<'send'>) => void;
  /** A PreVote or a TimeoutNow, or the reply to one, has reached a server. */
  readonly onChallengeDelivered?: (server: ServerState, at: Millis) => void;
  readonly onReplyDelivered?: (delivered: DeliveredReply) => void;
  /** A save begins. */
  readonly onSaveStarted?: (event: EventOf<'save'>, server: ServerState) => void;
  readonly onSaveDurable?: (saved: DurableSave) => void;
  /** A story asks a server to append a command. */
  readonly onProposal?: (command: Command) => void;
  /** A puppet speaks as leader. */
  readonly onPuppetRequest?: (request: SentRequest) => void;
  /** `propose` returned a value that is not a valid result. */
  readonly onInvalidProposalResult?: (server: ServerState, value: Plain, event: NodeEvent) => void;
  /** Asked to append something, a server does not. */
  readonly onProposalRefused?: (server: ServerState, command: Command, event: NodeEvent) => void;
  readonly onProposalAccepted?: (promised: AcceptedProposal) => void;
  /** `status` has returned this value, whatever its form. */
  readonly onStatus?: (server: ServerState, value: Plain, event: NodeEvent) => void;
  readonly onApply?: (
    server: ServerState,
    index: Index,
    command: Command,
    event: NodeEvent,
  ) => void;
  readonly onRestore?: (server: ServerState, snapshot: Snapshot, event: NodeEvent) => void;
  readonly onCalm?: () => void;
};
