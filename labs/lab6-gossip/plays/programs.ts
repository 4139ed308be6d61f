/** Minimal replicas for the plays. Each has a deliberate bug. */
import type { Env, NodeId, Plain } from '#harness';
import type { Change, Found, Replica } from '../types.ts';
import { repeat, tellOthers, type Program } from './define.ts';

export const program = 'a program of plays/programs.ts';

type Add = { readonly kind: 'add'; readonly key: string; readonly value: string };

/** Much too slow for the lab, but it keeps a timeline short. */
const REPAIR_PERIOD = 12_000;

// #region tell-once
export function tellOnce(env: Env, replicas: readonly NodeId[]): Replica {
  const carts = new Map<string, Set<string>>();
  const take = ({ key, value }: Add) => carts.set(key, new Set(carts.get(key)).add(value));
  env.net.receive((message) => take(message as Add));
  return {
    read: ({ key }) => ({ found: [...(carts.get(key) ?? [])], token: null }),
    write(change) {
      take(change as Add);
      for (const peer of replicas) if (peer !== env.id) env.net.send(peer, change);
      return { token: null };
    },
  };
}
// #endregion tell-once

/** Periodically resends its own writes, but never forwards those of other replicas. */
export const repeatOwn: Program = (env, replicas) => {
  const replica = tellOnce(env, replicas);
  const own: Change[] = [];
  repeat(env, REPAIR_PERIOD, () => own.forEach((change) => tellOthers(env, replicas, change)));
  return {
    read: replica.read,
    write(change, token) {
      own.push(change);
      return replica.write(change, token);
    },
  };
};

/** Saves its own writes, but not those of others. */
export const saveOwn: Program = (env, replicas) => {
  const replica = tellOnce(env, replicas);
  const loadOwn = () => (env.disk.load('own') ?? []) as readonly Change[];
  for (const change of loadOwn()) replica.write(change, null);
  return {
    read: replica.read,
    write(change, token) {
      env.disk.save({ own: [...loadOwn(), change] });
      return replica.write(change, token);
    },
  };
};

type Numbered = { readonly number: number; readonly item: string };

/** Requests only writes above the highest sequence number seen. For two replicas and one cart. */
export const trustHighest: Program = (env, replicas) => {
  const own: Numbered[] = [];
  const items = new Set<string>();
  let highest = 0;
  env.net.receive((received, from) => {
    const message = received as Numbered | { readonly have: number };
    if ('have' in message) return own.slice(message.have).forEach((one) => env.net.send(from, one));
    items.add(message.item);
    highest = Math.max(highest, message.number);
  });
  repeat(env, REPAIR_PERIOD, () => tellOthers(env, replicas, { have: highest }));
  return {
    read: () => ({ found: [...items], token: null }),
    write(change) {
      const write = { number: own.length + 1, item: (change as Add).value };
      own.push(write);
      items.add(write.item);
      tellOthers(env, replicas, write);
      return { token: null };
    },
  };
};

/** The state of a replica's single key, and the operations on that state. */
type StateType<S> = {
  readonly empty: S;
  readonly change: (state: S, change: Change, env: Env) => S;
  readonly merge: (own: S, other: S) => S;
  readonly find: (state: S) => Found;
};

/** Creates a replica that sends its whole state to the others after each write. */
const sendStates =
  <S extends Plain>({ empty, change, merge, find }: StateType<S>): Program =>
  (env, replicas) => {
    let state = empty;
    env.net.receive((other) => (state = merge(state, other as S)));
    return {
      read: () => ({ found: find(state), token: null }),
      write(one) {
        state = change(state, one, env);
        tellOthers(env, replicas, state);
        return { token: null };
      },
    };
  };

const valueOf = (change: Change): string => ('value' in change ? change.value : '');

export const mergeByUnion = sendStates<readonly string[]>({
  empty: [],
  change(cart, change) {
    const others = cart.filter((item) => item !== valueOf(change));
    return change.kind === 'add' ? [...others, valueOf(change)] : others;
  },
  merge: (own, other) => [...new Set([...own, ...other])],
  find: (cart) => cart,
});

export const keepLargerTotal = sendStates<{ total: number }>({
  empty: { total: 0 },
  change: ({ total }, change) => ({ total: total + ('by' in change ? change.by : 0) }),
  merge: (own, other) => (other.total > own.total ? other : own),
  find: ({ total }) => total,
});

export const keepLastWrite = sendStates<{ value: string; time: number } | null>({
  empty: null,
  change: (_, change, env) => ({ value: valueOf(change), time: Math.round(env.now()) }),
  merge: (own, other) => (own && other && own.time >= other.time ? own : other),
  find: (put) => (put ? [put.value] : []),
});
