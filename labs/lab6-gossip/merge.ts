/** Parts A and B. A replica's copy of the data. Only gossip.ts uses it, so change it freely. */
import { todo } from '#harness';
import type { Change, Found, Query } from './types.ts';

export class Copy {
  find({ type }: Query): Found {
    if (type === 'cart') return todo('A1');
    if (type === 'counter') return todo('B1');
    return todo('B2');
  }

  /** Applies a client's write. You also need a way to merge writes from other replicas. */
  make({ kind }: Change): void {
    if (kind === 'add') return todo('A1');
    if (kind === 'increment') return todo('B1');
    if (kind === 'put') return todo('B2');
    return todo('B3');
  }
}
