/** Single-decision Paxos, with one instance for each key. */
import type { NodeId } from '#harness';
import { askMajority } from './majority.ts';
import type { AnyEnv } from '../../../../../labs/lab7-project/types.ts';

type Ballot = { round: number; server: NodeId };
type Proposal<V> = { ballot: Ballot; value: V };
type Acceptor<V> = { promised: Ballot; accepted: Proposal<V> | null };
type Rejection = { ok: false; promised: Ballot };
type Reply<V> = Rejection | { ok: true; accepted: Proposal<V> | null };
type PrepareArgs = { key: string; ballot: Ballot };
type AcceptArgs<V> = PrepareArgs & { value: V };

export type Propose<V> = (key: string, value: V) => Promise<V>;

const NO_BALLOT: Ballot = { round: 0, server: '' };
const FIRST_BACKOFF = 100;
const MAX_BACKOFF = 1000;

function isLower(a: Ballot, b: Ballot): boolean {
  return a.round < b.round || (a.round === b.round && a.server < b.server);
}

function highestAccepted<V>(promises: Reply<V>[]): Proposal<V> | null {
  let highest: Proposal<V> | null = null;
  for (const promise of promises) {
    if (!promise.ok || promise.accepted === null) continue;
    if (highest === null || isLower(highest.ballot, promise.accepted.ballot)) {
      highest = promise.accepted;
    }
  }
  return highest;
}

type LocalAcceptor<V> = {
  acceptorOf: (key: string) => Acceptor<V>;
  onPrepare: (args: PrepareArgs) => Reply<V>;
};

function startAcceptor<V>(env: AnyEnv): LocalAcceptor<V> {
  function acceptorOf(key: string): Acceptor<V> {
    return env.disk.load(`acceptor ${key}`) ?? { promised: NO_BALLOT, accepted: null };
  }

  function setAcceptor(key: string, acceptor: Acceptor<V>): void {
    env.disk.save({ [`acceptor ${key}`]: acceptor });
  }

  function onPrepare({ key, ballot }: PrepareArgs): Reply<V> {
    const { promised, accepted } = acceptorOf(key);
    if (isLower(ballot, promised)) return { ok: false, promised };
    setAcceptor(key, { promised: ballot, accepted });
    return { ok: true, accepted };
  }

  function onAccept({ key, ballot, value }: AcceptArgs<V>): Reply<V> {
    const { promised } = acceptorOf(key);
    if (isLower(ballot, promised)) return { ok: false, promised };
    setAcceptor(key, { promised: ballot, accepted: { ballot, value } });
    return { ok: true, accepted: null };
  }

  env.rpc.handle('Prepare', onPrepare);
  env.rpc.handle('Accept', onAccept);
  return { acceptorOf, onPrepare };
}

export function createPaxos<V>(env: AnyEnv, servers: readonly NodeId[]): Propose<V> {
  const highestRounds = new Map<string, number>();
  const { acceptorOf, onPrepare } = startAcceptor<V>(env);

  function noteRound(key: string, round: number): void {
    highestRounds.set(key, Math.max(highestRounds.get(key) ?? 0, round));
  }

  function nextBallot(key: string): Ballot {
    const round = Math.max(highestRounds.get(key) ?? 0, acceptorOf(key).promised.round) + 1;
    noteRound(key, round);
    return { round, server: env.id };
  }

  /** Returns the replies of a majority, or null after a rejection. */
  async function runPhase(
    method: string,
    args: PrepareArgs | AcceptArgs<V>,
  ): Promise<Reply<V>[] | null> {
    const replies = await askMajority<Reply<V>>(env, servers, method, args, (reply) => !reply.ok);
    for (const reply of replies) {
      if (!reply.ok) noteRound(args.key, reply.promised.round);
    }
    return replies.every((reply) => reply.ok) ? replies : null;
  }

  return async function propose(key: string, own: V): Promise<V> {
    let backoff = FIRST_BACKOFF;
    while (true) {
      const ballot = nextBallot(key);
      // The saved promise keeps this ballot from being reused after a restart.
      onPrepare({ key, ballot });
      const promises = await runPhase('Prepare', { key, ballot });
      if (promises !== null) {
        const highest = highestAccepted(promises);
        const value = highest === null ? own : highest.value;
        if ((await runPhase('Accept', { key, ballot, value })) !== null) return value;
      }
      await env.sleep(env.random() * backoff);
      backoff = Math.min(2 * backoff, MAX_BACKOFF);
    }
  };
}
