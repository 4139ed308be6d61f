import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The seal is a checksum, which anyone can compute without the key.',
  killers: ['1e-forger'],
  rule: 'ignores-forgeries',
});

class Mutant extends SealedNet {
  protected override keyFor(peer: NodeId): string | undefined {
    return super.keyFor(peer) && 'checksum';
  }
}

export const start = startWithSealedNet(Mutant);
