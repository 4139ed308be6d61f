import type { Millis, NodeId, Plain } from '#harness';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Command,
  Index,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  LogCell,
  Proposed,
  RaftCells,
  RequestVoteArgs,
  RequestVoteReply,
  Snapshot,
  Term,
} from '../../../../../labs/lab3-raft/types.ts';

export type Peer = {
  readonly id: NodeId;
  readonly match: Index;
  readonly next: Index;
  /** Whether a request is in flight. If so, the next waits for the reply or for a heartbeat. */
  readonly asked: boolean;
};

export type Role =
  | { readonly is: 'follower' }
  | { readonly is: 'candidate'; readonly voters: readonly NodeId[] }
  | { readonly is: 'leader'; readonly peers: readonly Peer[] };

export type State = {
  readonly id: NodeId;
  readonly others: readonly NodeId[];
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: LogCell;
  /** The last log index on disk. It can lag on a leader, which saves its entries lazily. */
  readonly saved: Index;
  readonly snapshot: Snapshot | undefined;
  readonly commitIndex: Index;
  readonly lastApplied: Index;
};

type RequestEvent =
  | { readonly on: 'RequestVote'; readonly args: RequestVoteArgs }
  | { readonly on: 'AppendEntries'; readonly args: AppendEntriesArgs }
  | { readonly on: 'InstallSnapshot'; readonly args: InstallSnapshotArgs };

export type ReplyEvent =
  | {
      readonly on: 'vote';
      readonly from: NodeId;
      readonly args: RequestVoteArgs;
      readonly reply: RequestVoteReply;
    }
  | {
      readonly on: 'appended';
      readonly from: NodeId;
      readonly args: AppendEntriesArgs;
      readonly reply: AppendEntriesReply;
    }
  | {
      readonly on: 'installed';
      readonly from: NodeId;
      readonly args: InstallSnapshotArgs;
      readonly reply: InstallSnapshotReply;
    };

/** The reducer's inputs. */
export type Event =
  | { readonly on: 'birth' | 'impatience' | 'heartbeat' | 'leisure' }
  | { readonly on: 'propose'; readonly command: Command }
  | { readonly on: 'snapshot'; readonly index: Index; readonly data: Plain }
  | RequestEvent
  | ReplyEvent;

export type Request =
  | { readonly method: 'RequestVote'; readonly args: RequestVoteArgs }
  | { readonly method: 'AppendEntries'; readonly args: AppendEntriesArgs }
  | { readonly method: 'InstallSnapshot'; readonly args: InstallSnapshotArgs };

/** The reducer's outputs. The shell performs them in the order returned. */
export type Effect =
  | { readonly do: 'save'; readonly cells: Partial<RaftCells> }
  | ({ readonly do: 'call'; readonly to: NodeId } & Request)
  | { readonly do: 'answer'; readonly with: Answer }
  | { readonly do: 'apply'; readonly index: Index; readonly command: Command }
  | { readonly do: 'restore'; readonly snapshot: Snapshot }
  /** Resets the election timer. */
  | { readonly do: 'wait' }
  /** Schedules a deferred save. */
  | { readonly do: 'later'; readonly within: Millis };

export type Answer =
  | Proposed
  | RequestVoteReply
  | AppendEntriesReply
  | InstallSnapshotReply
  | undefined;

export type Step = { readonly state: State; readonly effects: readonly Effect[] };

export const step = (state: State, ...effects: readonly Effect[]): Step => ({ state, effects });

/** Runs `next` on the state from `first`, and concatenates their effects. */
export function andThen(first: Step, next: (state: State) => Step): Step {
  const second = next(first.state);
  return { state: second.state, effects: [...first.effects, ...second.effects] };
}

export const majority = ({ others }: State): number => Math.floor((others.length + 1) / 2) + 1;

export const peersOf = ({ role }: State): readonly Peer[] =>
  role.is === 'leader' ? role.peers : [];
