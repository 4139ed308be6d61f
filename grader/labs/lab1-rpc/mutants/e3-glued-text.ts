import { defineMutant } from '#kit/mutant';
import type { NodeId, Plain } from '#harness';
import type { Message } from '../../../../labs/lab1-rpc/types.ts';
import { SealedNet } from '../../../../solutions/lab1-rpc/sealed-net.ts';
import { startWithSealedNet } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A node joins fields without separators, so two messages can have the same seal.',
  killers: ['1e-forger'],
  rule: 'ignores-forgeries',
});

/** Concatenates all nested values in key order, without separators. */
function glued(value: Plain): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const fields = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return fields.map(([, one]) => glued(one as Plain)).join('');
}

class Mutant extends SealedNet {
  protected override sealedText(from: NodeId, to: NodeId, message: Message): string {
    return glued({ from, to, message });
  }
}

export const start = startWithSealedNet(Mutant);
