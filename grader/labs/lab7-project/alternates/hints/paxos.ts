/** Single-decision Paxos, with an independent instance for each key. */
import type { NodeId } from '#harness';
import { askMajority } from './majority.ts';
import type { AnyEnv } from '../../../../../labs/lab7-project/types.ts';

type Ballot = { round: number; server: NodeId };
type Proposal<V> = { ballot: Ballot; value: V };
type AcceptorState<V> = { promised: Ballot; accepted: Proposal<V> | null };
type PrepareArgs = { key: string; ballot: Ballot };
type AcceptArgs<V> = { key: string; ballot: Ballot; value: V };
/** Only a reply to Prepare has `accepted`. */
type Reply<V> = { ok: true; accepted?: Proposal<V> | null } | { ok: false; promised: Ballot };

const NO_BALLOT: Ballot = { round: 0, server: '' };
const FIRST_BACKOFF = 100;
const MAX_BACKOFF = 1000;

function isLower(a: Ballot, b: Ballot): boolean {
  return a.round < b.round || (a.round === b.round && a.server < b.server);
}

/** Returns the accepted value with the highest ballot, or `own` if there is none. */
function chooseValue<V>(promises: Reply<V>[], own: V): V {
  let highest: Proposal<V> = { ballot: NO_BALLOT, value: own };
  for (const promise of promises) {
    if (!promise.ok || !promise.accepted) continue;
    if (isLower(highest.ballot, promise.accepted.ballot)) highest = promise.accepted;
  }
  return highest.value;
}

/** One server's acceptor and proposer, for values of type V. */
export class Paxos<V> {
  private readonly env: AnyEnv;
  private readonly servers: readonly NodeId[];

  constructor(env: AnyEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.servers = servers;
    env.rpc.handle('Prepare', (args: PrepareArgs) => this.onPrepare(args));
    env.rpc.handle('Accept', (args: AcceptArgs<V>) => this.onAccept(args));
  }

  private load(key: string): AcceptorState<V> {
    return this.env.disk.load(`acceptor ${key}`) ?? { promised: NO_BALLOT, accepted: null };
  }

  private save(key: string, state: AcceptorState<V>): void {
    this.env.disk.save({ [`acceptor ${key}`]: state });
  }

  private onPrepare({ key, ballot }: PrepareArgs): Reply<V> {
    const { promised, accepted } = this.load(key);
    if (isLower(ballot, promised)) return { ok: false, promised };
    this.save(key, { promised: ballot, accepted });
    return { ok: true, accepted };
  }

  private onAccept({ key, ballot, value }: AcceptArgs<V>): Reply<V> {
    const { promised } = this.load(key);
    if (isLower(ballot, promised)) return { ok: false, promised };
    this.save(key, { promised: ballot, accepted: { ballot, value } });
    return { ok: true };
  }

  /** Returns the value that is decided for the key, which may not be `own`. */
  async propose(key: string, own: V): Promise<V> {
    let backoff = FIRST_BACKOFF;
    let rival = NO_BALLOT;
    while (true) {
      const ballot = this.startBallot(key, rival);
      let replies = await this.ask('Prepare', { key, ballot });
      if (replies.every((reply) => reply.ok)) {
        const value = chooseValue(replies, own);
        replies = await this.ask('Accept', { key, ballot, value });
        if (replies.every((reply) => reply.ok)) return value;
      }
      for (const reply of replies) if (!reply.ok) rival = reply.promised;
      await this.env.sleep(this.env.random() * backoff);
      backoff = Math.min(2 * backoff, MAX_BACKOFF);
    }
  }

  /** Returns a ballot above `rival` that has never been used for this key. */
  private startBallot(key: string, rival: Ballot): Ballot {
    const round = Math.max(rival.round, this.load(key).promised.round) + 1;
    const ballot = { round, server: this.env.id };
    // The saved promise keeps this ballot from being reused after a restart.
    this.onPrepare({ key, ballot });
    return ballot;
  }

  private ask(method: string, args: PrepareArgs | AcceptArgs<V>): Promise<Reply<V>[]> {
    return askMajority<Reply<V>>(this.env, this.servers, method, args, (reply) => !reply.ok);
  }
}
