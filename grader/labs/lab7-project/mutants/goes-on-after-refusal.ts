import { defineMutant } from '#kit/mutant';
import type { Method, Protocol, Reply, Args } from '#harness';
import { isRefusal, Quorum } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer treats a rejected Prepare as a promise, and continues without a majority.',
  killers: ['7b-late-replies'],
  rule: 'agreement',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  override async ask<M extends Method<P>>(
    method: M,
    args: Args<P, M>,
  ): Promise<readonly Reply<P, M>[]> {
    const replies = await super.ask(method, args);
    return method === 'Prepare' ? replies.filter((reply) => !isRefusal(reply)) : replies;
  }
}

export const start = startWithPaxos(undefined, Mutant);
