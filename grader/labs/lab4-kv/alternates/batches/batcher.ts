import { deferred, type Millis, type Plain } from '#harness';
import type { Replica, ServerEnv, Submitted } from '../../../../../labs/lab4-kv/types.ts';
import { countJsonBytes } from './json-bytes.ts';

type Waiting = { readonly request: Plain; readonly tell: (submitted: Submitted) => void };

const COLLECTING_TIME: Millis = 4;
/** Leaves room below the 4 KB command limit for the few bytes that the replica adds. */
const MAX_BATCH = 3_800;

/** Buffers requests briefly, then submits them as a single command. */
export class Batcher {
  readonly #env: ServerEnv;
  readonly #replica: Replica;
  #collected: Waiting[] = [];

  constructor(env: ServerEnv, replica: Replica) {
    this.#env = env;
    this.#replica = replica;
  }

  /** Resolves with the state machine's result for this request. */
  submit(request: Plain): Promise<Submitted> {
    const submitted = deferred<Submitted>();
    this.#collected.push({ request, tell: submitted.resolve });
    if (this.#collected.length === 1)
      this.#env.spawn('submits what has been collected', () => this.#submitCollected());
    return submitted.promise;
  }

  async #submitCollected(): Promise<void> {
    await this.#env.sleep(COLLECTING_TIME);
    const collected = this.#collected;
    this.#collected = [];
    await Promise.all(splitBySize(collected).map((batch) => this.#submitBatch(batch)));
  }

  async #submitBatch(batch: readonly Waiting[]): Promise<void> {
    const submitted = await this.#replica.submit(batch.map(({ request }) => request));
    const results = submitted.status === 'applied' ? (submitted.result as readonly Plain[]) : [];
    for (const [i, { tell }] of batch.entries()) {
      const result = results[i];
      tell(result === undefined ? submitted : { status: 'applied', result });
    }
  }
}

function splitBySize(collected: readonly Waiting[]): readonly (readonly Waiting[])[] {
  const batches: Waiting[][] = [];
  let room = 0;
  for (const one of collected) {
    const size = countJsonBytes(one.request) + 1;
    const last = batches.at(-1);
    if (last && size <= room) last.push(one);
    else batches.push([one]);
    room = (last && size <= room ? room : MAX_BATCH) - size;
  }
  return batches;
}
