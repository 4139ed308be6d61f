import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves an empty `ok` when a call begins, and returns it to a duplicate.',
  killers: ['1b-in-progress', '1b-swarm'],
  rule: 'correct-result',
});

class Mutant extends AtMostOnceServer {
  protected override isInProgress(): boolean {
    return false;
  }

  protected override markStarted(call: Call): void {
    const done = this.memoryAfter(this.loadMemory(), call, { status: 'ok', value: null });
    this.save(this.loadBooks(), done);
  }
}

export const start = startWithServer(Mutant);
