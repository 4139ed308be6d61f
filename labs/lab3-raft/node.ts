/** Given. What runs on one server of this lab: your Raft, and the service above it. */
import { todo, type Millis, type NodeId } from '#harness';
import { Service, type ServiceState } from './service.ts';
import type {
  Command,
  CreateRaft,
  Index,
  Proposed,
  Raft,
  RaftEnv,
  Snapshot,
  StateMachine,
  Term,
} from './types.ts';

/** The file that you write exports it. */
export type Parts = { createRaft: CreateRaft };

/** What a scenario sets for one server. */
export type NodeConfig = {
  readonly servers: readonly NodeId[];
  /**
   * Part D: the service takes a snapshot when it has applied this many entries since the last one.
   */
  readonly snapshotEvery?: number;
  /** … and hands it over this many ms later. The default is immediately, from within `apply`. */
  readonly snapshotAfter?: Millis;
  /** Bytes of a snapshot, besides a few. */
  readonly ballast?: number;
  /** Part E. */
  readonly preVote?: boolean;
  /** E4: the servers that vote at first. `servers` also names those that join later. */
  readonly members?: readonly NodeId[];
  /** Called for everything that reaches the service. */
  readonly applied?: (index: Index, command: Command) => void;
  readonly restored?: (snapshot: Snapshot) => void;
};

/** What a scenario may call on a server. */
export type Application = {
  propose(command: Command): Proposed | undefined;
  status(): { term: Term; isLeader: boolean };
  /** Has the service take a snapshot now. */
  snapshot(): void;
  /** Part E. */
  transferLeadership(to: NodeId): void;
  changeServers(servers: readonly NodeId[]): Proposed | undefined;
  /**
   * The last entry that the service had applied when it was read; undefined if this server could
   * not answer.
   */
  read(): Promise<{ applied: Index } | undefined>;
};

/** Also carries your `createRaft`: Lab 4 builds on it. */
export type Start = ((env: RaftEnv, world: NodeConfig) => Application) & Parts;

export function startWith({ createRaft }: Parts): Start {
  if (typeof createRaft !== 'function')
    throw new TypeError('createRaft is not a function: look at the file that exports it');
  const start = (env: RaftEnv, world: NodeConfig): Application => {
    const { servers, members, ballast = 0, preVote = false } = world;
    const service = new Service(ballast);
    /** During its construction, Raft cannot take a snapshot. */
    const above: { raft?: Raft } = {};
    const handOver = (state = service.state): void => {
      if (state.applied > 0) above.raft?.snapshot(state.applied, state);
    };
    const machine = createStateMachine(env, world, service, handOver);
    const membership = members !== undefined;
    const raft = createRaft(env, members ?? servers, machine, { preVote, membership });
    above.raft = raft;
    return {
      propose: (command) => raft.propose(command),
      status: () => raft.status(),
      snapshot: () => handOver(),
      transferLeadership: (to) =>
        raft.transferLeadership ? raft.transferLeadership(to) : todo('E2'),
      changeServers: (to) => (raft.changeServers ? raft.changeServers(to) : todo('E4')),
      async read() {
        const index = await (raft.readIndex ? raft.readIndex() : todo('E3'));
        if (index === undefined) return undefined;
        while (service.state.applied < index) await env.sleep(1);
        return { applied: service.state.applied };
      },
    };
  };
  return Object.assign(start, { createRaft });
}

/** The service as Raft sees it. It takes snapshots when the scenario says so. */
function createStateMachine(
  env: RaftEnv,
  { snapshotEvery = Infinity, snapshotAfter, applied, restored }: NodeConfig,
  service: Service,
  handOver: (state?: ServiceState) => void,
): StateMachine {
  let lastSnapshot = 0;
  /**
   * The snapshot has the state of now, although the service may have applied more entries when it
   * hands it over.
   */
  const later = async (ms: Millis, state: ServiceState): Promise<void> => {
    await env.sleep(ms);
    handOver(state);
  };
  return {
    apply(index, command) {
      service.apply(index, command);
      applied?.(index, command);
      if (index - lastSnapshot < snapshotEvery) return;
      lastSnapshot = index;
      if (snapshotAfter === undefined) handOver();
      else env.spawn('snapshot of the service', () => later(snapshotAfter, service.state));
    },
    restore(snapshot) {
      service.restore(snapshot);
      lastSnapshot = snapshot.lastIncludedIndex;
      restored?.(snapshot);
    },
  };
}

// Former names, for code that was written against an earlier release.
/** @deprecated */
export type World = NodeConfig;
