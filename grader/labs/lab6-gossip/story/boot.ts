import {
  copyPlain,
  isFields,
  type BootNode,
  type LifeHandle,
  type Plain,
  type World,
} from '#harness';
import type {
  Change,
  Query,
  Replica,
  ReplicaConfig,
  Token,
} from '../../../../labs/lab6-gossip/types.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { argumentsOf, canSupersede, PRE_READ, PROMISE, toQuery } from '../rules/calls.ts';

type FindToken = (session: string | null) => Token;

const tokenLookups = new WeakMap<World, FindToken>();

/**
 * Tracks each session's latest token. A token is recorded only when its answer reaches the client,
 * because the replica may crash before then.
 */
function trackTokens(world: World): FindToken {
  const tokens = new Map<string | null, Token>();
  const callers = new Map<number, string | null>();
  world.observe((event) => {
    if (event.type === 'invoke') callers.set(event.call, argumentsOf(event)[1]);
    if (event.type !== 'return') return;
    const session = callers.get(event.call) ?? null;
    callers.delete(event.call);
    if (session !== null && isFields(event.value))
      tokens.set(session, event.value['token'] ?? null);
  });
  const findToken: FindToken = (session) => tokens.get(session) ?? null;
  tokenLookups.set(world, findToken);
  return findToken;
}

/** Wraps a replica so that stories can pass session names instead of tokens. */
function serveSessions(replica: Replica, life: LifeHandle, findToken: FindToken) {
  const refusePromise = (method: string, answer: unknown): unknown => {
    if (!(answer instanceof Promise)) return answer;
    life.probe(PROMISE, method);
    return null;
  };
  const read = (query: Query, session: string | null): unknown =>
    refusePromise('read', replica.read(query, findToken(session)));
  return {
    read,
    write(change: Change, session: string | null): unknown {
      // Read in the same event as the write, so that no message can arrive in between.
      if (canSupersede(change))
        life.probe(
          PRE_READ,
          copyPlain(read(Object.freeze(toQuery(change)), session) ?? null, 'read.result'),
        );
      return refusePromise('write', replica.write(change, findToken(session)));
    },
  };
}

/** Creates a replica's boot function. If `world` is omitted, every call gets a null token. */
export function createReplicaBoot(program: NodeProgram, role: Plain, world?: World): BootNode {
  const config = copyPlain(role, 'role') as ReplicaConfig;
  const findToken: FindToken = world ? (tokenLookups.get(world) ?? trackTokens(world)) : () => null;
  const boot = createBoot(program, () => config);
  return (env, life) => {
    const replica = boot(env, life);
    if (typeof replica['read'] !== 'function' || typeof replica['write'] !== 'function')
      throw new TypeError('createReplica must return an object with the functions read and write');
    return serveSessions(replica as unknown as Replica, life, findToken);
  };
}
