import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A node that has no key for a peer uses the empty string as the key.',
  killers: ['1e-forger'],
  rule: 'ignores-forgeries',
});

class Mutant extends SealedNet {
  protected override keyFor(peer: NodeId): string {
    return super.keyFor(peer) ?? '';
  }
}

export const start = startWithSealedNet(Mutant);
