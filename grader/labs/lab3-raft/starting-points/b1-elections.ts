/** Before step B1: leaders are elected, and their logs stay empty. */
import { todo } from '#harness';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { OneLife } from './c1-one-life.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class Elections extends OneLife {
  override propose(): never {
    return todo('B2');
  }

  protected override onAppendEntries({ term }: AppendEntriesArgs): AppendEntriesReply {
    const success = this.recognizeLeader(term);
    this.persist();
    return { term: this.currentTerm, success };
  }
}

export const start = startWithServer(Elections);
