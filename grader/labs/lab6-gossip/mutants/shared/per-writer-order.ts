import {
  Copy,
  idOf,
  type Write,
  type WriteId,
} from '../../../../../solutions/lab6-gossip/merge.ts';
import { DirectReplica } from './direct-replica.ts';

/** Waits for earlier writes from the same replica, but not for other causal dependencies. */
export class PerWriterReplica extends DirectReplica {
  protected override isReady({ origin, number }: Write): boolean {
    return number === this.countOf(origin) + 1;
  }
}

/** Keeps tombstones, so that a write may arrive after the one that supersedes it. */
export class TombstoneCopy extends Copy {
  readonly #ended = new Set<WriteId>();

  override apply(write: Write): void {
    for (const id of write.ends) this.#ended.add(id);
    super.apply(write);
  }

  protected override liveWrites(key: string): readonly Write[] {
    return super.liveWrites(key).filter((write) => !this.#ended.has(idOf(write)));
  }
}
