import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { emptyLog } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server does not drop the entries that its snapshot already covers.',
  killers: ['3d-between-saves'],
  rule: 'accepts-matching-entries',
});

class Mutant extends RaftServer {
  override start(): this {
    this.log = this.env.disk.load('log') ?? emptyLog;
    return super.start();
  }

  protected override persist({ snapshot }: Partial<RaftCells> = {}): void {
    if (snapshot) this.env.disk.save({ snapshot });
    super.persist();
  }
}

export const start = startWithServer(Mutant);
