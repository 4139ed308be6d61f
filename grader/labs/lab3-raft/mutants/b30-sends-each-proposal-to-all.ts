import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends all unacknowledged entries again with each new proposal.',
  killers: ['3b-nobody-answers'],
  rule: 'few-messages',
  curedByWaits: { call: 'The delay keeps proposals within the allowed heartbeat rate.' },
});

class Leads extends Leadership {
  override replicate(): void {
    for (const peer of this.followers.keys()) this.sendTo(peer);
    this.advanceCommitIndex();
  }
}

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leads(this));
  }
}

export const start = startWithServer(Mutant);
