import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'In a cluster of five or more, a candidate needs one vote more than a majority.',
  killers: ['3c-figure-8-lossy'],
  rule: 'cluster-recovers',
});

class Mutant extends RaftServer {
  override hasMajority(of: ReadonlySet<NodeId>): boolean {
    const spare = this.servers.length >= 5 ? 1 : 0;
    return this.decisions.isMajority(of.size - spare, this.servers.length);
  }
}

export const start = startWithServer(Mutant);
