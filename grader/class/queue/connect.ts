/**
 * Connects to a BullMQ queue, which distributes jobs to workers and reassigns them if a worker
 * dies. Its packages are installed on demand, since only multi-machine grading needs them.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import net from 'node:net';
import path from 'node:path';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { installPackages } from '../../course/install/install-packages.mjs';
import { ROOT } from '../../course/paths.ts';
import { UsageError } from '../../util/usage-error.ts';
import { pack, readSecret, unpack, WorkerSetupError, type Rejection } from './wire.ts';

type JobState = 'completed' | 'failed' | 'unknown' | 'active' | 'waiting' | 'prioritized';

export type QueueJob = {
  readonly id: string;
  readonly data: unknown;
  readonly returnvalue: unknown;
  readonly failedReason?: string;
};

export type NewJob = {
  readonly name: string;
  readonly data: unknown;
  readonly opts: {
    readonly jobId: string;
    readonly priority: number;
    readonly removeOnComplete: { readonly age: number };
    readonly removeOnFail: { readonly age: number };
  };
};

type Connected = {
  waitUntilReady(): Promise<unknown>;
  close(isForced?: boolean): Promise<void>;
  on(event: 'error', listen: (error: Error) => void): unknown;
};

/** The subset of BullMQ's queue API that we use. */
export type Queue = Connected & {
  addBulk(jobs: readonly NewJob[]): Promise<unknown>;
  remove(id: string): Promise<unknown>;
  getJobState(id: string): Promise<JobState>;
  getJob(id: string): Promise<QueueJob | undefined>;
};
type WorkerOptions = {
  readonly maxStalledCount: number;
  readonly concurrency?: number;
  readonly lockDuration?: number;
  readonly stalledInterval?: number;
};
export type Worker = Connected;
type Options = { readonly connection: unknown };
type BullMq = {
  readonly Queue: new (name: string, options: Options, backend?: unknown) => Queue;
  readonly Worker: new (
    name: string,
    perform: (job: QueueJob) => Promise<unknown>,
    options: Options & WorkerOptions,
    backend?: unknown,
  ) => Worker;
  readonly createPostgresBackend: unknown;
};

const PACKAGE = 'grader/class/queue';

export const hasQueuePackages = (): boolean =>
  fs.existsSync(path.join(ROOT, PACKAGE, 'node_modules/bullmq'));

type Redis = { disconnect(): void; on(event: 'error', listen: (error: Error) => void): unknown };
type Packages = {
  readonly bullmq: BullMq;
  readonly ioredis: { readonly Redis: new (url: string, options: object) => Redis };
  readonly pg: { readonly Client: new (options: object) => NodeJS.EventEmitter };
};

let packagesFolder = path.join(ROOT, PACKAGE);

const load = <Name extends keyof Packages>(name: Name): Packages[Name] =>
  createRequire(path.join(packagesFolder, 'package.json'))(name) as Packages[Name];

/** @throws UsageError if the URL is invalid or the secret is missing */
export function assertQueueIsSetUp(url: string): void {
  isPostgres(url);
  readSecret();
}

/** Call before opening a queue or a worker. @throws UsageError, InstallError */
export async function installQueuePackages(url: string): Promise<void> {
  assertQueueIsSetUp(url);
  packagesFolder = await installPackages(path.join(ROOT, PACKAGE), 'the packages of the queue');
}

/** @throws UsageError if the URL is for neither PostgreSQL nor Redis */
function isPostgres(url: string): boolean {
  if (/^(postgres(ql)?|rediss?):\/\//.test(url)) return url.startsWith('postgres');
  throw new UsageError(`--queue needs an address like postgres://HOST/DATABASE, not "${url}".`);
}

function configurePostgres(url: string): object {
  // Without an error listener, a client that loses its connection would crash the process.
  class Client extends load('pg').Client {
    constructor(options: object) {
      super(options);
      this.on('error', () => {});
    }
  }
  // The first client to connect creates the tables, while the others wait.
  return { connectionString: url, migrate: true, Client };
}

/** Names the queue after the course version, since different versions can score differently. */
const queueName = (course: string): string => `class-${course}`;

/** A connection that doesn't reconnect. After a failure, the caller must open a new one. */
export type QueueConnection = {
  readonly queue: Queue;
  /** The first connection error that the driver reported, if any. */
  lastError?: Error;
  /** Closes the connection without waiting for the server, which may never respond. */
  drop(): void;
};

/** @throws UsageError */
export function openQueue(url: string, course: string): QueueConnection {
  const { Queue, createPostgresBackend } = load('bullmq');
  const sockets: net.Socket[] = [];
  const stream = (): net.Socket => sockets[sockets.push(new net.Socket()) - 1] as net.Socket;
  const redis = isPostgres(url)
    ? undefined
    : new (load('ioredis').Redis)(url, { retryStrategy: () => null, disconnectTimeout: 100 });
  const connection = redis ?? { ...configurePostgres(url), stream };
  const queue = new Queue(
    queueName(course),
    { connection },
    redis ? undefined : createPostgresBackend,
  );
  const opened: QueueConnection = {
    queue,
    drop() {
      queue.close().catch(() => {});
      redis?.disconnect();
      for (const socket of sockets) socket.destroy();
    },
  };
  // Without an error listener, a dropped connection would crash the process.
  for (const one of [redis, queue]) one?.on('error', (error) => (opened.lastError ??= error));
  return opened;
}

/**
 * Summarizes a database driver error. Falls back to the error code, because the message is empty if
 * the host name resolved to several addresses.
 */
export const describeQueueError = (error: unknown): string => {
  const { message, code } = error as NodeJS.ErrnoException;
  if (message?.includes('client password must be'))
    return 'the database requires a password. Set the PGPASSWORD environment variable';
  return escapeControlChars(message || code || String(error)).replace(/\.$/, '');
};

/** Whether the error is due to a bad URL or credentials, so that retrying won't help. */
export const isConfigurationError = (error: unknown): boolean => {
  const { message = '', code = '' } = error as NodeJS.ErrnoException;
  return (
    /^(28...|3D000|42501|ERR_INVALID_URL)$/.test(code) || /^(WRONGPASS|NOAUTH|SASL)/.test(message)
  );
};

/** The delay before retrying an unreachable queue. */
export const RETRY_MS = 1000;

/** How many workers may die while running a job before we blame the job and fail it. */
const MAX_STALLED_COUNT = 10;

/**
 * How often to check for stalled jobs. A job is reassigned once its 30 s lock has expired and two
 * checks have found it stalled. With BullMQ's default interval of 30 s, reassignment could take
 * longer than our target of one minute.
 */
const STALLED_CHECK_MS = 10_000;

export type WorkerSettings = Omit<WorkerOptions, 'maxStalledCount'> & {
  /** Called when a job is rejected or fails. */
  readonly onFailure?: (why: string) => void;
};

/** Starts a worker that processes jobs until it's closed. */
export function openWorker(
  url: string,
  course: string,
  perform: (data: unknown) => Promise<unknown>,
  { onFailure, ...settings }: WorkerSettings = {},
): Worker {
  const { Worker, createPostgresBackend } = load('bullmq');
  const backend = isPostgres(url) ? createPostgresBackend : undefined;
  const connection = backend ? configurePostgres(url) : { url, maxRetriesPerRequest: null };
  const options = {
    connection,
    maxStalledCount: MAX_STALLED_COUNT,
    stalledInterval: STALLED_CHECK_MS,
    runRetryDelay: RETRY_MS,
    ...settings,
  };
  const performPacked = async ({ id, data }: QueueJob): Promise<unknown> => {
    try {
      const result = await perform(unpack(data, { kind: 'job', course, id }));
      return pack(result, { kind: 'result', course, id });
    } catch (error) {
      const why = describeQueueError(error);
      onFailure?.(why);
      if (error instanceof WorkerSetupError) return { rejected: why } satisfies Rejection;
      // Throw a sanitized error, because the queue stores the message and stack verbatim.
      throw new Error(why, { cause: error });
    }
  };
  return new Worker(queueName(course), performPacked, options, backend);
}
