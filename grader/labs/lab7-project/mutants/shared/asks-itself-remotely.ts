import type { Protocol } from '#harness';
import { Quorum } from '../../../../../solutions/lab7-project/quorum.ts';

/** Calls itself over RPC, as many programs do, so requests go out before it saves anything. */
export class AsksItselfRemotely<P extends Protocol<P>> extends Quorum<P> {
  protected override askFirst(): void {}
}
