/** Pipelines one entry per request, and uses a no-op without the other optional designs. */
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { append } from '../../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { PipeliningLeadership } from '../../mutants/shared/pipelining-leadership.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

class NoOpServer extends RaftServer {
  /** Optional designs, which "you may use … alone": "A new leader may append one entry". */
  protected override becomeLeader(): Leadership {
    const leadership = new PipeliningLeadership(this);
    this.log = append(this.log, [{ term: this.currentTerm, command: null }]);
    this.persist();
    return super.becomeLeader(leadership);
  }
}

export const start = startWithServer(NoOpServer);
