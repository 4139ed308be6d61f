import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Once no peer has returned a read index, a follower never asks its peers again.',
  killers: ['4d-any-server'],
  rule: 'every-server-reads',
});

class Mutant extends ReadIndexServer {
  hasFailed = false;

  protected override async askPeers(): Promise<Index | undefined> {
    const index = this.hasFailed ? undefined : await super.askPeers();
    this.hasFailed = index === undefined;
    return index;
  }
}

export const start = startWithReadIndexServer(Mutant);
