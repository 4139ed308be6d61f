import { defineMutant } from '#kit/mutant';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { StateMachine, type Command } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'Only the last call from each server is remembered, so an older one is executed again.',
  killers: ['7c-late-replies'],
  rule: 'linearizable',
});

class Machine extends StateMachine {
  private readonly lastCalls = new Map<string, string>();

  protected override isRepeated({ id }: Command): boolean {
    const [server = ''] = id.split('.');
    const last = this.lastCalls.get(server);
    this.lastCalls.set(server, id);
    return id === last;
  }
}

class Mutant extends MultiPaxos {
  /** The leader leaves duplicate detection to the state machine. */
  protected override serve(command: Command) {
    this.findLeadership()?.taken.clear();
    return super.serve(command);
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers, new Machine()));
