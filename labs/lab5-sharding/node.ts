/** Given. Assembles the code that runs on each node in this lab. */
import { todo, type Env, type Millis, type NodeId } from '#harness';
import { start as raftNode } from '#lab3';
import { start as kvNode, type CallOptions, type Key, type Operation, type Outcome } from '#lab4';
import { createSolo } from './solo.ts';
import type {
  Balanced,
  Change,
  Changed,
  ClientEnv,
  CreateClerk,
  CreateController,
  CreateGroup,
  CreateTransactionClerk,
  Group,
  GroupEnv,
  GroupId,
  NextConfig,
  TransactionClerk,
  TransactionOperation,
  TransactionOutcome,
} from './types.ts';

/** The functions that your files export. */
export type Parts = {
  readonly balanced: Balanced;
  readonly nextConfig: NextConfig;
  readonly createGroup: CreateGroup;
  readonly createClerk: CreateClerk;
  readonly createController: CreateController;
  /** Optional: needed only for Part D. */
  readonly createTransactionGroup?: CreateGroup;
  readonly createTransactionClerk?: CreateTransactionClerk;
};

/** Callbacks that observe all calls between a server and its log. */
export type RaftWatcher = Parameters<(typeof kvNode)['watchRaft']>[1];

/** The settings that a scenario gives to a node. */
export type NodeConfig =
  /** A directory server, which runs your Lab 4 store and holds the shard map. */
  | ({ readonly role: 'directory'; readonly servers: readonly NodeId[] } & RaftWatcher)
  | ({
      readonly role: 'server';
      readonly group: GroupId;
      readonly servers: readonly NodeId[];
      readonly directory: readonly NodeId[];
      /** Part D: create the server with `createTransactionGroup`. */
      readonly transactions?: boolean;
    } & RaftWatcher)
  /** A1, A2: runs your functions in balance.ts, without a network. */
  | { readonly role: 'planner' }
  /** A3: a stub group that stores nothing and replies `ok` to every migration request. */
  | { readonly role: 'stand-in' }
  | { readonly role: 'controller'; readonly directory: readonly NodeId[] }
  | {
      readonly role: 'client';
      readonly directory: readonly NodeId[];
      readonly clerks: number;
      /** Part D: create the clerks with `createTransactionClerk`. */
      readonly transactions?: boolean;
    };

/** The methods that a scenario can call on a node. */
export type Application = {
  /** On a server: reads the local copy. Returns null if the key or its shard is absent. */
  peek?(key: Key): string | null;
  /** On a planner. */
  balanced?: Balanced;
  nextConfig?: NextConfig;
  /** On a controller. */
  change?(change: Change): Promise<Changed>;
  /** On a client: makes a call through one of its clerks, which are numbered from 0. */
  call?(clerk: number, operation: Operation, options: CallOptions): Promise<Outcome>;
  /** On a client: sends one request directly to a server, without a clerk or a session. */
  ask?(to: NodeId, operation: Operation, within: number): Promise<unknown>;
  /** On a client in Part D. */
  transact?(
    clerk: number,
    operations: readonly TransactionOperation[],
    options: { readonly within?: Millis },
  ): Promise<TransactionOutcome>;
};

export type Start = ((env: Env<never, never>, config: NodeConfig) => Application) & Parts;

export function startWith(parts: Parts): Start {
  for (const [name, part] of Object.entries(parts))
    if (typeof part !== 'function')
      throw new TypeError(`${name} is not a function: look at the file that exports it`);
  const { balanced, nextConfig } = parts;
  const start = (env: Env<never, never>, config: NodeConfig): Application => {
    switch (config.role) {
      case 'directory':
      case 'server':
        return startServer(env as unknown as GroupEnv, config, parts);
      case 'planner':
        return { balanced, nextConfig };
      case 'stand-in':
        return startStandIn(env as unknown as GroupEnv);
      case 'controller': {
        const controller = parts.createController(env as unknown as ClientEnv, config.directory);
        return { change: (change) => controller.change(change) };
      }
      case 'client':
        return config.transactions
          ? startTransactionClient(env as unknown as ClientEnv, config, parts)
          : startClient(env as unknown as ClientEnv, config, parts);
    }
  };
  return Object.assign(start, parts);
}

function startServer(
  env: GroupEnv,
  config: Extract<NodeConfig, { role: 'directory' | 'server' }>,
  { createGroup, createTransactionGroup = () => todo('D1') }: Parts,
): Application {
  const { servers } = config;
  const createLog = servers.length === 1 ? createSolo : raftNode.createRaft;
  const createRaft = kvNode.watchRaft(createLog, config);
  if (config.role === 'directory') return showCopy(kvNode.createServer(env, servers, createRaft));
  const create = config.transactions ? createTransactionGroup : createGroup;
  return showCopy(create(env, { id: config.group, servers }, config.directory, createRaft));
}

function showCopy(server: Pick<Group, 'peek'>): Application {
  return { peek: (key) => server.peek(key) ?? null };
}

function startStandIn(env: GroupEnv): Application {
  for (const step of ['FreezeShard', 'InstallShard', 'DeleteShard'] as const)
    env.rpc.handle(step, () => ({ status: 'ok', state: null }));
  return {};
}

type ClientConfig = Extract<NodeConfig, { role: 'client' }>;

/** Starts the Lab 4 client with your Lab 5 clerks. */
function startClient(
  env: ClientEnv,
  { directory, clerks }: ClientConfig,
  { createClerk }: Pick<Parts, 'createClerk'>,
): Application {
  const parts = { createClerk: () => createClerk(env, directory) };
  return kvNode.startClient(env, { servers: directory, clerks }, parts);
}

function startTransactionClient(
  env: ClientEnv,
  config: ClientConfig,
  { createTransactionClerk = () => todo('D1') }: Parts,
): Application {
  const clerks: TransactionClerk[] = [];
  const createClerk: CreateClerk = (...args) => {
    const clerk = createTransactionClerk(...args);
    clerks.push(clerk);
    return clerk;
  };
  return {
    ...startClient(env, config, { createClerk }),
    async transact(number, operations, options) {
      const clerk = clerks[number];
      if (!clerk) throw new RangeError(`there is no clerk ${number}`);
      return clerk.transact(operations, options);
    },
  };
}
