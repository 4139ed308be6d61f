/** Before step C1: the log is saved, but not loaded after a restart. */
import { emptyLog } from '../../../../solutions/lab3-raft/log.ts';
import { WholeLog } from './d1-whole-log.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class OneLife extends WholeLog {
  constructor(...args: ConstructorParameters<typeof WholeLog>) {
    super(...args);
    this.log = emptyLog;
    this.saved = { ...this.saved, log: emptyLog };
  }
}

export const start = startWithServer(OneLife);
