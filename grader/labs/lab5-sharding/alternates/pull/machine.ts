import type { Plain } from '#harness';
import type { Index } from '#lab3';
import type { ClientRequestArgs, ClientRequestReply, Key, Machine, Value } from '#lab4';
import {
  shardOf,
  type Config,
  type GroupId,
  type MoveArgs,
  type Shard,
  type WrongGroup,
} from '../../../../../labs/lab5-sharding/types.ts';
import { FIRST_AGENDA, adopt, finish, type Agenda, type Arrival } from './agenda.ts';
import { freeze, install, remove, type Holding, type Holdings } from './holdings.ts';
import {
  answerRequest,
  findReply,
  readValue,
  registerClient,
  type ShardStore,
} from './shard-store.ts';

export type Command =
  | { readonly type: 'request'; readonly request: ClientRequestArgs }
  | { readonly type: 'register'; readonly shard: Shard }
  /** `since` is an extra field that we add to `FreezeShard`. See `freeze`. */
  | ({ readonly type: 'freeze'; readonly since?: number } & MoveArgs)
  | ({ readonly type: 'install'; readonly state: ShardStore | null } & MoveArgs)
  | ({ readonly type: 'delete' } & MoveArgs)
  /** Advances the group to the next configuration. */
  | { readonly type: 'adopt'; readonly config: Config }
  /** Records that a shard is installed here and deleted at its old owner. */
  | ({ readonly type: 'finish' } & MoveArgs);

type State = { readonly agenda: Agenda; readonly holdings: Holdings };

const WRONG_GROUP: WrongGroup = { status: 'wrong-group' };

/** A group's replicated state machine: the shards that it holds and those it has to fetch. */
export class GroupMachine implements Machine {
  readonly #group: GroupId;
  #state: State = { agenda: FIRST_AGENDA, holdings: {} };

  constructor(group: GroupId) {
    this.#group = group;
  }

  get config(): Config {
    return this.#state.agenda.config;
  }

  get arrivals(): readonly Arrival[] {
    return this.#state.agenda.arrivals;
  }

  hasArrived({ shard, num }: Arrival): boolean {
    const held = this.#state.holdings[shard];
    return held !== undefined && held.num >= num;
  }

  peek(key: Key): Value | undefined {
    const store = this.#state.holdings[shardOf(key)]?.store;
    return store ? readValue(store, key) : undefined;
  }

  snapshot(): Plain {
    return this.#state;
  }

  restore(data: Plain): void {
    this.#state = data as State;
  }

  apply(_index: Index, plain: Plain): Plain {
    const command = plain as Command;
    switch (command.type) {
      case 'request':
        return this.#answer(command.request);
      case 'register':
        return this.#register(command.shard);
      case 'freeze': {
        const { held, state } = freeze(this.#held(command.shard), command.num, command.since);
        this.#hold(command.shard, held);
        return state === undefined ? { status: 'unknown' } : { status: 'ok', state };
      }
      case 'install':
        this.#hold(command.shard, install(this.#held(command.shard), command.num, command.state));
        return { status: 'ok' };
      case 'delete':
        this.#hold(command.shard, remove(this.#held(command.shard), command.num));
        return { status: 'ok' };
      case 'adopt':
        this.#plan(adopt(this.#state.agenda, this.#group, command.config));
        return null;
      case 'finish':
        this.#plan(finish(this.#state.agenda, command));
        return null;
    }
  }

  #answer(request: ClientRequestArgs): ClientRequestReply | WrongGroup {
    const shard = shardOf(request.operation.key);
    const held = this.#held(shard);
    if (held?.phase === 'serving') {
      const { store, reply } = answerRequest(held.store, request);
      this.#hold(shard, { ...held, store });
      return reply;
    }
    // A frozen shard can answer duplicates, since the new owner has the same cached replies. It
    // can't report `session-expired`, since the session may have been opened at the new owner.
    const known = held?.phase === 'frozen' ? findReply(held.store, request) : undefined;
    return known && known.status !== 'session-expired' ? known : WRONG_GROUP;
  }

  #register(shard: Shard): Plain {
    const held = this.#held(shard);
    if (held?.phase !== 'serving') return WRONG_GROUP;
    const { store, clientId } = registerClient(held.store, shard);
    this.#hold(shard, { ...held, store });
    return { status: 'ok', clientId };
  }

  #held(shard: Shard): Holding | undefined {
    return this.#state.holdings[shard];
  }

  #hold(shard: Shard, held: Holding | undefined): void {
    if (!held) return;
    this.#state = { ...this.#state, holdings: { ...this.#state.holdings, [shard]: held } };
  }

  #plan(agenda: Agenda): void {
    this.#state = { ...this.#state, agenda };
  }
}
