import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The server doesn't recognize a duplicate request while the original is in progress.",
  killers: ['1b-in-progress', '1b-swarm'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override isInProgress(): boolean {
    return false;
  }
}

export const start = startWithServer(Mutant);
