/**
 * The crash test's Raft workload. A command counts as acknowledged once a server has applied it.
 */
import type { BootRealNode, NodeId, Plain } from '#harness';
import type { Command, Index, Proposed } from '../../../labs/lab3-raft/types.ts';
import type { ClusterApi, CrashTest, CrashTestClient } from '../../kit/cluster-lab.ts';
import type { NodeProgram } from '../../kit/lab-kit.ts';
import { createServerBoot } from './story/boot.ts';

const SERVERS: readonly NodeId[] = ['n1', 'n2', 'n3'];
const PAUSE = 20;
/** How long to wait for an entry to be applied. A deposed leader's entry may never be applied. */
const MAX_WAIT_MS = 1500;

/** Returns a boot function for a Raft server that has an extra `waitForCommand` method. */
export function createWaitingBoot(program: NodeProgram, role: Plain): BootRealNode {
  return (env, life) => {
    const applied = new Map<Index, Command>();
    const waiting = new Map<Index, (() => void)[]>();
    const probe = (name: string, data: unknown): void => {
      life.probe(name, data);
      if (name !== 'apply') return;
      const { index, command } = data as { index: Index; command: Command };
      applied.set(index, command);
      for (const resolve of waiting.get(index) ?? []) resolve();
      waiting.delete(index);
    };
    const server = createServerBoot(program, role)(env, { ...life, probe });
    const isApplied = (index: Index): Promise<void> =>
      new Promise((resolve) => {
        if (applied.has(index)) resolve();
        else waiting.set(index, [...(waiting.get(index) ?? []), resolve]);
      });
    return {
      ...server,
      /** Resolves to the command at `index` once it is applied, or to null after a timeout. */
      async waitForCommand(index: Index): Promise<Plain> {
        await Promise.race([isApplied(index), env.sleep(MAX_WAIT_MS)]);
        return applied.get(index) ?? null;
      },
    };
  };
}

class RaftClient implements CrashTestClient {
  readonly #cluster: Pick<ClusterApi, 'invoke' | 'sleep'>;
  /** Our guess at the leader, as an index into `SERVERS` that wraps around. */
  #leader = 0;
  #lastIndex: Index = 0;

  constructor(cluster: Pick<ClusterApi, 'invoke' | 'sleep'>) {
    this.#cluster = cluster;
  }

  async write(number: number): Promise<void> {
    const command = `command ${number}`;
    while (!(await this.#propose(command))) await this.#cluster.sleep(PAUSE);
  }

  /** Makes one attempt, and returns whether the command was applied. */
  async #propose(command: Command): Promise<boolean> {
    const asked = this.#leader;
    const server = SERVERS[asked % SERVERS.length] as NodeId;
    const proposed = (await this.#cluster.invoke(server, 'propose', command)) as Proposed | null;
    if (!proposed) {
      if (this.#leader === asked) this.#leader++;
      return false;
    }
    const { index } = proposed;
    const found = await this.#cluster.invoke(server, 'waitForCommand', index);
    if (found !== command) return false;
    this.#lastIndex = Math.max(this.#lastIndex, index);
    return true;
  }

  /** Keeps writing until every server has applied all previously acknowledged commands. */
  async readBack(): Promise<void> {
    const acknowledged = this.#lastIndex;
    let next = 0;
    const writeMore = () => this.write(--next);
    // This takes more than one write only if acknowledged entries were lost.
    while (this.#lastIndex <= acknowledged) await writeMore();
    const last = this.#lastIndex;
    // A new leader applies nothing before it has committed an entry of its own term (§5.4.2).
    for (const server of SERVERS)
      while (!(await this.#cluster.invoke(server, 'waitForCommand', last))) await writeMore();
  }
}

export const crashTest: CrashTest = {
  workers: 16,
  servers: SERVERS,
  roles: new Map(SERVERS.map((server): [NodeId, Plain] => [server, { servers: SERVERS }])),
  createClient: (cluster) => new RaftClient(cluster),
};
