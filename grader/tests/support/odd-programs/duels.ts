/** A store that livelocks: its servers keep competing for leadership without backing off. */
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import type { Command } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from '../../../labs/lab7-project/mutants/shared/start-with.ts';

class Duellist extends MultiPaxos {
  protected override async serve(command: Command): ReturnType<MultiPaxos['serve']> {
    while (!this.findLeadership()) await this['takeOver']();
    return super.serve(command);
  }
}

export const start = startWith('store', (env, servers) => new Duellist(env, servers));
