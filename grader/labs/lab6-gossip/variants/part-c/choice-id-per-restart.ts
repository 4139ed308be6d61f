/**
 * Avoids reusing write IDs by taking a new replica ID at each restart. Its tokens therefore grow
 * with the number of restarts, which only the second look finds.
 */
import { GossipReplica } from '../../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

class Variant extends GossipReplica {
  protected override readonly me = this.#takeId();

  /** Counts the earlier starts, each of which has saved one empty page. */
  #takeId(): number {
    let starts = 0;
    for (let i = 0, page; (page = this.env.disk.load(`page-${i}`)); i++)
      if (page.length === 0) starts++;
    return this.replicas.indexOf(this.env.id) + starts * this.replicas.length;
  }

  protected override restore(): void {
    super.restore();
    this.save([]);
  }

  protected override append(write: Write): void {
    const length = Math.max(this.vector.length, write.origin + 1);
    this.vector = Array.from({ length }, (_, origin) => this.countOf(origin));
    super.append(write);
  }
}

export const start = startWithReplica(Variant);
