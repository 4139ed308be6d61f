import type { Millis, NodeId } from '#harness';
import type { Key, Operation, Outcome } from '../../../../labs/lab4-kv/types.ts';
import type { ClusterApi, CrashTestClient } from '../../../kit/cluster-lab.ts';

/** A call's deadline, which is longer than any outage in the crash test. */
const CALL_DEADLINE: Millis = 600_000;

/** The crash test's client, whose clerks write to a few keys. Each put returns the old value. */
export class StoreClient implements CrashTestClient {
  readonly #cluster: Pick<ClusterApi, 'invoke' | 'sleep'>;
  readonly #client: NodeId;
  readonly #keys: readonly Key[];

  constructor(cluster: Pick<ClusterApi, 'invoke' | 'sleep'>, client: NodeId, keys: readonly Key[]) {
    this.#cluster = cluster;
    this.#client = client;
    this.#keys = keys;
  }

  async #isDone(clerk: number, operation: Operation): Promise<boolean> {
    const options = { within: CALL_DEADLINE };
    const outcome = await this.#cluster.invoke(this.#client, 'call', clerk, operation, options);
    return (outcome as Outcome | undefined)?.status === 'ok';
  }

  async write(number: number, clerk: number): Promise<void> {
    const key = this.#keys[number % this.#keys.length] as Key;
    // A failed attempt may still have been executed, so each retry writes a different value.
    for (let attempt = 1; ; attempt++) {
      const value = attempt === 1 ? `v${number}` : `v${number}, attempt ${attempt}`;
      if (await this.#isDone(clerk, { op: 'put', key, value })) return;
      await this.#cluster.sleep(20);
    }
  }

  async readBack(): Promise<void> {
    for (const key of this.#keys)
      while (!(await this.#isDone(0, { op: 'get', key }))) await this.#cluster.sleep(20);
  }
}
