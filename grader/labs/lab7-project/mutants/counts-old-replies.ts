import { defineMutant } from '#kit/mutant';
import type { NodeId, Method, Protocol, Reply } from '#harness';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { Quorum, type Round } from '../../../../solutions/lab7-project/quorum.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A proposer counts a reply to an earlier ballot toward its current ballot.',
  killers: ['7b-late-replies'],
  rule: 'agreement',
});

class Mutant<P extends Protocol<P>> extends Quorum<P> {
  private readonly latest = new Map<string, unknown>();

  protected override count<M extends Method<P>>(
    round: Round<P, M>,
    from: NodeId,
    reply: Reply<P, M>,
  ): void {
    const name = `${round.method} ${(round.args as { key: Key }).key}`;
    if (from === this.env.id) this.latest.set(name, round);
    super.count(round, from, reply);
    super.count(this.latest.get(name) as Round<P, M>, from, reply);
  }
}

export const start = startWithPaxos(undefined, Mutant);
