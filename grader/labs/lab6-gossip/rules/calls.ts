/** How the calls of a story appear in a trace, and what the rules remember of each. */
import type { EventOf, Millis, NodeId } from '#harness';
import type { Change, Found, Query } from '../../../../labs/lab6-gossip/types.ts';

/** The probe with the answer to the read that the grader makes just before a put or a remove. */
export const LOOK = 'look';
/** The probe which says that `read` or `write` has returned a promise. */
export const PROMISE = 'promise';

/** A call names its session, not its token: a shortened run has other tokens. */
export type CallArguments = readonly [
  request: Query | Change,
  session: string | null,
  /** The story reads until all replicas show this add. */
  isTimed?: boolean,
];

export const argumentsOf = ({ args }: EventOf<'invoke'>): CallArguments =>
  args as unknown as CallArguments;

const TYPES = { add: 'cart', remove: 'cart', put: 'register', increment: 'counter' } as const;

export const toQuery = (request: Query | Change): Query =>
  'kind' in request ? { type: TYPES[request.kind], key: request.key } : request;

export const canEndWrites = ({ kind }: Change): boolean => kind === 'put' || kind === 'remove';

/** For each replica, how many of its calls a chain of messages or tokens leads here from. */
export type Heard = ReadonlyMap<NodeId, number>;

export type Call = {
  readonly node: NodeId;
  readonly request: Query | Change;
  readonly sessionName: string | null;
  /** Before this call. Undefined if the token is null. */
  readonly session: Session | undefined;
  readonly begunAt: Millis;
  /** The event that a proof cites: the answer, or the request if there is no answer yet. */
  event: EventOf<'invoke' | 'return' | 'probe'>;
  /** When it was answered; until then, when it began. */
  at: Millis;
  /** What the read has found, or the look before the write. */
  found?: Found;
  outcome?: 'done' | 'not-yet';
};

/** "This write has arrived", or "this write is ended": by replica, the calls that prove it. */
export type Fact = Map<NodeId, { readonly first: Call; last: Call }>;

export type Write = {
  readonly call: Call;
  readonly change: Change;
  /** It counts the writes of its replica. */
  readonly number: number;
  readonly arrived: Fact;
  readonly ended: Fact;
  /** The puts and removes that may have ended it, and those that certainly did. */
  readonly possibleEnders: Write[];
  readonly certainEnders: Write[];
};

/** Why an answer must respect a fact, and the call that shows it. */
export type Duty =
  | { readonly kind: 'own' | 'spread' | 'seen'; readonly call: Call }
  /** In `call`, the session has seen `effect`, whose writer had learned the fact in `learnedIn`. */
  | {
      readonly kind: 'cause';
      readonly call: Call;
      readonly effect: Write;
      readonly learnedIn: Call;
    };

export type Session = {
  readonly lastCall: Call;
  readonly duties: ReadonlyMap<Fact, Duty>;
  readonly heard: Heard;
  /** The replica that has given all its answers, if there is one. */
  readonly home: NodeId | undefined;
};
