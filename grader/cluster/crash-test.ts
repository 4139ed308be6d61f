/**
 * Tests durability by killing servers one at a time while a client writes. Finally, it hangs every
 * server's disk and kills them all at once, so a program that acknowledges writes before they are
 * durable loses data.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { deferred, type Millis, type NodeId } from '#harness';
import type { CrashTest, CrashTestClient } from '../kit/cluster-lab.ts';
import { Cluster, type ClusterOptions } from './cluster.ts';
import type { NodeExit } from './node-handle.ts';

const CHECK_EVERY: Millis = 20;
/** The time allowed for electing a new leader. */
const MAX_ELECTION: Millis = 2000;
/** The test gives up if no write is acknowledged for this long. */
const MAX_SILENCE: Millis = 120_000;

export type CrashTestOptions = Omit<ClusterOptions, 'roles' | 'onFailure'> & {
  readonly test: CrashTest;
  /** The minimum number of writes to complete. */
  readonly writes: number;
  /** The number of single-server kills to spread over those writes. */
  readonly kills: number;
  readonly onProgress: (progress: CrashTestProgress) => void;
};

export type CrashTestProgress = { readonly acknowledged: number; readonly kills: number };

/** Why the test couldn't finish. */
export type CrashTestFailure =
  | { readonly kind: 'ended'; readonly node: NodeId; readonly end: NodeExit }
  | { readonly kind: 'silence'; readonly ms: Millis };

class CrashTestRun {
  readonly #options: CrashTestOptions;
  readonly #cluster: Cluster;
  readonly #client: CrashTestClient;
  #waiting: { readonly count: number; readonly resolve: () => void }[] = [];
  #begun = 0;
  #acknowledged = 0;
  #lastAcknowledged = performance.now();
  #kills = 0;
  #isOver = false;

  constructor(options: CrashTestOptions, cluster: Cluster) {
    this.#options = options;
    this.#cluster = cluster;
    this.#client = options.test.createClient({
      invoke: (node, method, ...args) => cluster.invoke(node, method, ...args),
      sleep: (ms) => this.#sleep(ms),
    });
  }

  /**
   * Sleeps for `ms`. If the test has already ended, the promise never resolves, which stops any
   * loops that are still running.
   */
  #sleep(ms: Millis): Promise<void> {
    return this.#isOver ? new Promise(() => {}) : wait(ms);
  }

  /** Time since the last acknowledged write. */
  get silence(): Millis {
    return performance.now() - this.#lastAcknowledged;
  }

  // ---- Writes ----

  async #write(worker: number): Promise<void> {
    await this.#client.write(this.#begun++, worker);
    this.#acknowledged++;
    this.#lastAcknowledged = performance.now();
    this.#reportProgress();
    for (const { count, resolve } of this.#waiting) if (this.#acknowledged >= count) resolve();
  }

  #reportProgress(): void {
    this.#options.onProgress({ acknowledged: this.#acknowledged, kills: this.#kills });
  }

  #untilAcknowledged(count: number): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push({ count, resolve });
    });
  }

  #runWorkers(work: (worker: number) => Promise<void>): Promise<void[]> {
    return Promise.all(Array.from({ length: this.#options.test.workers }, (_, i) => work(i)));
  }

  // ---- Kills ----

  /** Alternates between leaders and non-leaders. */
  #chooseVictim(kill: number): NodeId {
    const { servers } = this.#options.test;
    const isLeader = (node: NodeId) => this.#cluster.get(node)?.row?.state === 'leader';
    const wanted = servers.filter((node) => isLeader(node) === (kill % 2 === 0));
    const among = wanted.length > 0 ? wanted : servers;
    return among[kill % among.length] as NodeId;
  }

  async #kill(...nodes: readonly NodeId[]): Promise<void> {
    await Promise.all(nodes.map((node) => this.#cluster.kill(node)));
    this.#kills += nodes.length;
    this.#reportProgress();
    // This sleep never resolves if the test has ended, so no new processes are started.
    await this.#sleep(0);
    await Promise.all(nodes.map((node) => this.#cluster.restart(node)));
  }

  /** Kills and restarts one server at a time, each right after a write is acknowledged. */
  async #killEach(): Promise<void> {
    const { writes, kills } = this.#options;
    for (let kill = 0; kill < kills; kill++) {
      await this.#untilAcknowledged(Math.ceil((writes * (kill + 1)) / (kills + 1)));
      await this.#kill(this.#chooseVictim(kill));
    }
  }

  /**
   * Waits until a write is acknowledged or all servers are blocked on their disks. Once the first
   * server blocks, waits at most the time allowed for an election.
   */
  async #untilDecided(disks: () => readonly (string | undefined)[]): Promise<void> {
    const { slower = 1 } = this.#options;
    const before = this.#acknowledged;
    let left = MAX_ELECTION * slower;
    while (this.#acknowledged === before && left > 0 && disks().some((disk) => disk !== 'blocks')) {
      await this.#sleep(CHECK_EVERY);
      // Once one server blocks, give the others time to elect a leader without it.
      if (disks().includes('blocks')) left -= CHECK_EVERY;
    }
  }

  /**
   * Hangs every server's disk, starts more writes, and then kills all servers at once. Any write
   * acknowledged while the disks hang exists only in memory.
   */
  async #killAll(): Promise<void> {
    const { servers } = this.#options.test;
    const disks = () => servers.map((node) => this.#cluster.get(node)?.disk);
    for (const node of servers) this.#cluster.get(node)?.hangDisk();
    while (disks().includes('works')) await this.#sleep(CHECK_EVERY);
    const writes = this.#runWorkers((worker) => this.#write(worker));
    await this.#untilDecided(disks);
    await this.#kill(...servers);
    await writes;
  }

  end(): void {
    this.#isOver = true;
  }

  async run(): Promise<void> {
    const { writes } = this.#options;
    let hasKillsLeft = true;
    // Keep writing until the last kill: each kill waits for an acknowledgment, and the planned
    // writes may all finish during a restart.
    const needsWrite = (): boolean => this.#begun < writes || hasKillsLeft;
    const writing = this.#runWorkers(async (worker) => {
      while (needsWrite()) await this.#write(worker);
    });
    await this.#killEach();
    hasKillsLeft = false;
    await writing;
    await this.#killAll();
    await this.#client.readBack();
  }
}

/** Runs the crash test and then stops all nodes. Their traces remain in `options.folder`. */
export async function runCrashTest(
  options: CrashTestOptions,
): Promise<CrashTestFailure | undefined> {
  const failed = deferred<CrashTestFailure>();
  const cluster = await Cluster.start({
    ...options,
    roles: options.test.roles,
    onFailure: (node, end) => failed.resolve({ kind: 'ended', node, end }),
  });
  const run = new CrashTestRun(options, cluster);
  const watch = setInterval(() => {
    if (run.silence > MAX_SILENCE) failed.resolve({ kind: 'silence', ms: MAX_SILENCE });
  }, 1000);
  try {
    return await Promise.race([run.run().then(() => undefined), failed.promise]);
  } finally {
    clearInterval(watch);
    run.end();
    await cluster.stop();
  }
}
