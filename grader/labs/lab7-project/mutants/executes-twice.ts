import { defineMutant } from '#kit/mutant';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { StateMachine } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'If a retry puts a command into two slots, the command is executed twice.',
  killers: ['7c-late-replies'],
  rule: 'linearizable',
});

class Mutant extends StateMachine {
  protected override isRepeated(): boolean {
    return false;
  }
}

export const start = startWith(
  'store',
  (env, servers) => new MultiPaxos(env, servers, new Mutant()),
);
