import { canonical, type NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Message } from '../../../../labs/lab1-rpc/types.ts';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The seal covers the sender and receiver IDs, concatenated without a separator.',
  killers: ['1e-replayer'],
  rule: 'ignores-forgeries',
});

class Mutant extends SealedNet {
  protected override sealedText(from: NodeId, to: NodeId, message: Message): string {
    return canonical([from + to, message]);
  }
}

export const start = startWithSealedNet(Mutant);
