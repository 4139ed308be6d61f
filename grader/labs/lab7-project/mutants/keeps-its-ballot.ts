import { defineMutant } from '#kit/mutant';
import type { Key, Text } from '../../../../labs/lab7-project/types.ts';
import type { Ballot } from '../../../../solutions/lab7-project/ballots.ts';
import { Paxos } from '../../../../solutions/lab7-project/consensus.ts';
import { AsksItselfRemotely } from './shared/asks-itself-remotely.ts';
import { startWithPaxos } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A proposer reuses its ballot until it is rejected, so a second call on the same server ' +
    'sends a different value with the same ballot.',
  killers: ['7b-half-done'],
  rule: 'agreement',
});

class Mutant extends Paxos {
  private readonly ballots = new Map<Key, Ballot>();

  /** Calls for the same key share a ballot, where the solution's share a whole proposer. */
  override propose(key: Key, own: Text): Promise<Text> {
    return this.runProposer(key, own);
  }

  protected override chooseBallot(key: Key, toBeat: Ballot): Ballot {
    if (toBeat >= (this.ballots.get(key) ?? 0))
      this.ballots.set(key, super.chooseBallot(key, toBeat));
    return this.ballots.get(key) ?? 0;
  }
}

export const start = startWithPaxos(Mutant, AsksItselfRemotely);
