/** The decided slots that this server knows, from slot 0 and without gaps. */
import type { AnyEnv, Key, Text, Value } from '../../../../../labs/lab7-project/types.ts';

export type Command =
  | { op: 'get'; key: Key }
  | { op: 'put'; key: Key; value: Text }
  | { op: 'cas'; key: Key; expected: Value; value: Text };
export type Call = { id: string; command: Command };
/** The contents of one slot. */
export type Batch = readonly Call[];
/** The sender knows the decisions for all slots before `end`. `batches` are the last of them. */
export type Decisions = { end: number; batches: readonly Batch[] };

export class Log {
  private readonly env: AnyEnv;
  private readonly apply: (call: Call) => void;
  private readonly batches: Batch[] = [];

  /** Passes each decided call to `apply`, in order, starting with the calls on disk. */
  constructor(env: AnyEnv, apply: (call: Call) => void) {
    this.env = env;
    this.apply = apply;
    while (true) {
      const batch: Batch | undefined = env.disk.load(`decided ${this.end}`);
      if (batch === undefined) break;
      this.append(batch);
    }
  }

  /** The first slot whose decision this server doesn't know. */
  get end(): number {
    return this.batches.length;
  }

  listDecisions(first: number): Decisions {
    return { end: this.end, batches: this.batches.slice(first) };
  }

  /** Saves and applies the new decisions. `batches` must start at or before `this.end`. */
  learn({ end, batches }: Decisions): void {
    if (end <= this.end) return;
    const first = end - batches.length;
    const missed = batches.slice(this.end - first);
    const cells = missed.map((batch, i) => [`decided ${this.end + i}`, batch]);
    this.env.disk.save(Object.fromEntries(cells));
    for (const batch of missed) this.append(batch);
  }

  private append(batch: Batch): void {
    this.batches.push(batch);
    for (const call of batch) this.apply(call);
  }
}
