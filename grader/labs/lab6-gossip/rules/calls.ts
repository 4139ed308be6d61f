/** How calls are represented in a trace, and the state that the rules keep for each call. */
import type { EventOf, Millis, NodeId } from '#harness';
import type { Change, Found, Query } from '../../../../labs/lab6-gossip/types.ts';

/** The probe that records the result of the grader's read just before a put or remove. */
export const PRE_READ = 'look';
/** The probe that is emitted when `read` or `write` returns a promise. */
export const PROMISE = 'promise';

/** Calls record the session's name instead of its token, because shrinking changes the tokens. */
export type CallArguments = readonly [
  request: Query | Change,
  session: string | null,
  /** Whether the story polls all replicas to measure how long this add takes to spread. */
  isTimed?: boolean,
];

export const argumentsOf = ({ args }: EventOf<'invoke'>): CallArguments =>
  args as unknown as CallArguments;

const TYPES = { add: 'cart', remove: 'cart', put: 'register', increment: 'counter' } as const;

export const toQuery = (request: Query | Change): Query =>
  'kind' in request ? { type: TYPES[request.kind], key: request.key } : request;

export const canSupersede = ({ kind }: Change): boolean => kind === 'put' || kind === 'remove';

/**
 * For each replica, an upper bound on how many of its writes a node or session could have seen,
 * through gossip or session tokens.
 */
export type VersionVector = ReadonlyMap<NodeId, number>;

export type Call = {
  readonly node: NodeId;
  readonly request: Query | Change;
  readonly sessionName: string | null;
  /** The session's state before this call. Undefined if the session is new or there is none. */
  readonly session: Session | undefined;
  readonly begunAt: Millis;
  /** The event to cite in a failure report: the answer, or the request while it is pending. */
  event: EventOf<'invoke' | 'return' | 'probe'>;
  /** When the call returned, or when it started if it is still pending. */
  at: Millis;
  /** The result of the read. For a put or remove, the result of the grader's preceding read. */
  found?: Found;
  outcome?: 'done' | 'not-yet';
};

/**
 * Records which replicas are known to have received a write, or to have superseded it. For each
 * replica, stores the first and last calls whose results showed this.
 */
export type Fact = Map<NodeId, { readonly first: Call; last: Call }>;

export type Write = {
  readonly call: Call;
  readonly change: Change;
  /** The write's sequence number on its replica, starting at 1. */
  readonly number: number;
  readonly arrived: Fact;
  readonly ended: Fact;
  /** The puts and removes that may have superseded this write, and those that definitely did. */
  readonly possibleSuperseders: Write[];
  readonly definiteSuperseders: Write[];
};

/** Why a call is required to see a `Fact`. `call` is the earlier call to cite as evidence. */
export type Obligation =
  | { readonly kind: 'own' | 'spread' | 'seen'; readonly call: Call }
  /**
   * A causal dependency. A session saw the fact in the call `learnedIn`, and then wrote `effect`.
   * The current session saw `effect` in `call`, so it must see the fact too.
   */
  | {
      readonly kind: 'cause';
      readonly call: Call;
      readonly effect: Write;
      readonly learnedIn: Call;
    };

export type Session = {
  readonly lastCall: Call;
  readonly obligations: ReadonlyMap<Fact, Obligation>;
  readonly heard: VersionVector;
  /** The only replica that has served this session, or undefined if several have. */
  readonly home: NodeId | undefined;
};
