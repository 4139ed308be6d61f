import { defineMutant } from '#kit/mutant';
import { canonical, type NodeId } from '#harness';
import type { Message } from '../../../../labs/lab1-rpc/types.ts';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A node seals the message, but not its sender and receiver.',
  killers: ['1e-replayer', '1e-swarm'],
  rule: 'ignores-forgeries',
});

export class MessageSealingNet extends SealedNet {
  protected override sealedText(_from: NodeId, _to: NodeId, message: Message): string {
    return canonical(message);
  }
}

export const start = startWithSealedNet(MessageSealingNet);
