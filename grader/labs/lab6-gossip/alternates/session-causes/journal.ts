/** A replica's writes in the order it applied them, with one disk cell per write. */
import type { Env } from '#harness';
import { Copy, type Write } from './merge.ts';
import type { Vector } from './vector.ts';

export type Cells = Record<string, Write>;

export function isIn(vector: Vector, write: Write): boolean {
  return write.number <= (vector[write.origin] ?? 0);
}

export class Journal {
  readonly copy = new Copy();
  readonly writes: Write[] = [];
  /** Writes waiting for their dependencies. They aren't visible yet, so they needn't be saved. */
  private readonly early = new Map<string, Write>();
  private readonly env: Env<{}, Cells>;

  constructor(env: Env<{}, Cells>) {
    this.env = env;
    for (;;) {
      const write = env.disk.load(`write ${this.writes.length}`);
      if (!write) break;
      this.append(write);
    }
  }

  /** Applies and saves each write once its dependencies are met. Duplicates are ignored. */
  offer(writes: readonly Write[]): void {
    for (const write of writes) {
      if (!isIn(this.copy.have, write)) this.early.set(`${write.origin}:${write.number}`, write);
    }
    const cells: Cells = {};
    const first = this.writes.length;
    let before: number;
    do {
      before = this.writes.length;
      for (const [name, write] of this.early) {
        if (!this.copy.isReadyFor(write)) continue;
        this.early.delete(name);
        cells[`write ${this.writes.length}`] = write;
        this.append(write);
      }
    } while (this.writes.length > before);
    if (this.writes.length > first) this.env.disk.save(cells);
  }

  private append(write: Write): void {
    this.copy.take(write);
    this.writes.push(write);
  }
}
