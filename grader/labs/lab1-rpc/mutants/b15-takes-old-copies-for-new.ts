import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { parts } from '../../../../solutions/lab1-rpc/index.ts';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';

export const declaration = defineMutant({
  mistake: 'The server treats a late duplicate as a new call once it has discarded the result.',
  killers: ['1b-ghost'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override isSettled(): boolean {
    return false;
  }
}

export const start = startWith({
  ...parts,
  createServer: (env, service) => new Mutant(env, service).serve(),
});
