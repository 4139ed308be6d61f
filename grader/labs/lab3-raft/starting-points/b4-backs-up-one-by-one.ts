/** Before step B4: the leader backs up by only one entry per rejection. */
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { OneLife } from './c1-one-life.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class BacksUpOneByOne extends OneLife {
  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const { term, success } = super.onAppendEntries(args);
    return { term, success };
  }
}

export const start = startWithServer(BacksUpOneByOne);
