/** The bug for the assignment's exercise: accepting a ballot does not raise the promise. */
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWithPaxos } from '../mutants/shared/start-with.ts';

class Mutant extends Paxos {
  protected override accept(key: Key, proposal: Proposal): true {
    this.save(key, { ...this.load(key), accepted: proposal });
    return true;
  }
}

export const start = startWithPaxos(Mutant);
