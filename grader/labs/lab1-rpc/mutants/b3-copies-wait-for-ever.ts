import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server never marks a call as finished, so it ignores all later retries.',
  killers: ['1b-in-progress', '1b-swarm'],
  rule: 'answers-eventually',
});

class Mutant extends AtMostOnceServer {
  protected override markEnded(): void {}
}

export const start = startWithServer(Mutant);
