import { defineMutant } from '#kit/mutant';
import { mac, type NodeId, type Plain } from '#harness';
import { isMessage, type Message } from '../../../../labs/lab1-rpc/types.ts';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A node compares only as many characters as the received seal has.',
  killers: ['1e-forger'],
  rule: 'ignores-forgeries',
});

class Mutant extends SealedNet {
  protected override openSealed(received: unknown, from: NodeId): Message | undefined {
    const key = this.keyFor(from);
    if (key === undefined || !isMessage(received)) return undefined;

    const { extra: sealed, ...rest } = received;
    if (typeof sealed !== 'object' || sealed === null || !('seal' in sealed)) return undefined;

    const { seal, extra } = sealed as { seal: Plain; extra?: Plain };
    const message = (extra === undefined ? rest : { ...rest, extra }) as Message;
    const expected = mac(key, this.sealedText(from, this.self, message));
    return typeof seal === 'string' && expected.startsWith(seal) ? message : undefined;
  }
}

export const start = startWithSealedNet(Mutant);
