import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader reinitializes nextIndex and matchIndex with every proposal.',
  killers: ['3b-slow-network'],
  rule: 'makes-progress',
});

class Mutant extends Leadership {
  override replicate(): void {
    for (const peer of this.server.peers) this.addFollower(peer);
    super.replicate();
  }
}

export const start = startWithLeader(Mutant);
