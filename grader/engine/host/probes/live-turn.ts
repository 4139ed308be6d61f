/** What is known of a *turn* (one node's handling of one event) while its run goes on. */
import type { Millis, NodeId, TraceEvent } from '#harness';
import type { CallTree, Scope } from './call-tree.ts';
import type { Result, TurnResults } from './turn-results.ts';
import type { TurnVisits } from './turn-visits.ts';

/** Where the program requested an effect. Reading `callSite.stack` is slow, so it's deferred. */
export type Origin = {
  readonly turn: LiveTurn;
  readonly callSite: Error;
  /** The scope that was running, and the `order` of the latest one that had begun. */
  readonly scope: Scope | undefined;
  readonly order: number;
  /** The last call that had returned to the course's code, unless a promise came in between. */
  readonly previous?: Scope | undefined;
  /** The call that the same caller began next, before any other effect. */
  next?: Scope | undefined;
  /** The turn's last return value, or `from-promise` if a promise callback caused the effect. */
  readonly result?: Result | 'from-promise' | undefined;
};

/** How many times a node has printed in one instant. */
export type PrintCount = { readonly at: Millis; count: number };

export type LiveEffect = {
  readonly origin: Origin;
  readonly event: TraceEvent;
  /** For a print, its number among the node's prints in that instant. */
  readonly print?: { readonly number: number; readonly instant: PrintCount };
};

export type LiveTurn = {
  readonly number: number;
  readonly node: NodeId;
  readonly at: Millis;
  cause: TraceEvent | undefined;
  /** Turn numbers: the turn that sent the message, and the turns whose `await` this resumes. */
  sender?: number | undefined;
  readonly resumes: Set<number>;
  readonly tree: CallTree;
  readonly visits: TurnVisits;
  readonly effects: LiveEffect[];
  /** How many of `effects` are prints. */
  printCount: number;
  /** The turn's return values, used to trace a reply back to the `return` that produced it. */
  readonly results: TurnResults;
  omittedEffects?: number;
  memory?: number | undefined;
  isSettlingPromises?: true; // The synchronous code is done, and promise callbacks are running.
};
