/** Starting point for step E2: the seal covers the message, but not its sender or receiver. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../solutions/lab1-rpc/index.ts';
import { MessageSealingNet } from '../mutants/e4-direction-not-sealed.ts';
import { FixedPauseClient } from '../mutants/e7-fixed-first-pause.ts';

export const start = startWith({
  ...parts,
  createClient: (env) => new FixedPauseClient(env),
  sealedNet: (net, self, keys) => new MessageSealingNet(net, self, keys),
});
