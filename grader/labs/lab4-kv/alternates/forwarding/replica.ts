import { deferred, type Millis, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index, Raft, Snapshot, Term } from '#lab3';
import type {
  CreateReplica,
  Machine,
  Replica,
  ServerEnv,
  Submitted,
} from '../../../../../labs/lab4-kv/types.ts';

/** Each entry records its proposer and a unique tag along with the command. */
type LogEntry = readonly [proposer: NodeId, tag: string, command: Plain];
type Waiter = { readonly term: Term; readonly tell: (submitted: Submitted) => void };

const STATUS_INTERVAL: Millis = 70;
const SNAPSHOT_EVERY = 17;

/** Matches applied entries to waiting requests by tag instead of by log index. */
export class TaggedReplica implements Replica {
  readonly #env: ServerEnv;
  readonly #machine: Machine;
  readonly #raft: Raft;
  readonly #waiting = new Map<string, Waiter>();
  /** Unique across servers and restarts. */
  readonly #life: string;
  #proposals = 0;
  #lastSnapshot: Index = 0;
  #lastProposer: NodeId | undefined;

  constructor(
    env: ServerEnv,
    servers: readonly NodeId[],
    createRaft: CreateRaft,
    machine: Machine,
  ) {
    this.#env = env;
    this.#machine = machine;
    this.#life = `${env.id}/${env.random()}`;
    const above = {
      apply: (index: Index, entry: Plain) => this.#apply(index, entry as LogEntry),
      restore: (snapshot: Snapshot) => this.#restore(snapshot),
    };
    this.#raft = createRaft(env, servers, above, {});
    env.spawn('ends waiting in vain', () => this.#endWaitingInVain());
  }

  /** The proposer of the last applied entry, which is our best guess at the leader. */
  get lastProposer(): NodeId | undefined {
    return this.#lastProposer;
  }

  async submit(command: Plain): Promise<Submitted> {
    const tag = `${this.#life}/${++this.#proposals}`;
    const entry: LogEntry = [this.#env.id, tag, command];
    const place = this.#raft.propose(entry);
    if (!place) return { status: 'not-leader' };
    const submitted = deferred<Submitted>();
    this.#waiting.set(tag, { term: place.term, tell: submitted.resolve });
    return submitted.promise;
  }

  /** Fails waiting requests after we lose leadership, since their entries may never commit. */
  async #endWaitingInVain(): Promise<void> {
    for (;;) {
      await this.#env.sleep(STATUS_INTERVAL);
      const { term, isLeader } = this.#raft.status();
      for (const [tag, waiter] of this.#waiting)
        if (!isLeader || waiter.term !== term) this.#tell(tag, { status: 'unknown' });
    }
  }

  #tell(tag: string, submitted: Submitted): void {
    this.#waiting.get(tag)?.tell(submitted);
    this.#waiting.delete(tag);
  }

  #apply(index: Index, [proposer, tag, command]: LogEntry): void {
    this.#lastProposer = proposer;
    this.#tell(tag, { status: 'applied', result: this.#machine.apply(index, command) });
    if (index - this.#lastSnapshot < SNAPSHOT_EVERY) return;
    this.#lastSnapshot = index;
    this.#raft.snapshot(index, this.#machine.snapshot());
  }

  #restore({ lastIncludedIndex, data }: Snapshot): void {
    this.#machine.restore(data);
    this.#lastSnapshot = lastIncludedIndex;
  }
}

export const createReplica = ((env, servers, createRaft, machine) =>
  new TaggedReplica(env, servers, createRaft, machine)) satisfies CreateReplica;
