import { defineMutant } from '#kit/mutant';
import type { NodeId, Method, Protocol, Reply } from '#harness';
import { Quorum, type Round } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer counts duplicate replies from one server toward its majority.',
  killers: ['7b-two-sides'],
  rule: 'agreement',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  protected override count<M extends Method<P>>(
    round: Round<P, M>,
    _: NodeId,
    reply: Reply<P, M>,
  ): void {
    super.count(round, `reply ${round.replies.size}`, reply);
  }
}

export const start = startWithPaxos(undefined, Mutant);
