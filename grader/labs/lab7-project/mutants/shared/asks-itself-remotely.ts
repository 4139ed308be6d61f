import type { Protocol } from '#harness';
import { Quorum } from '../../../../../solutions/lab7-project/quorum.ts';

/** Like many programs, calls its own server over RPC, so nothing is saved before it sends. */
export class AsksItselfRemotely<P extends Protocol<P>> extends Quorum<P> {
  protected override askFirst(): void {}
}
