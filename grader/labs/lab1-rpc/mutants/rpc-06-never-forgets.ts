import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server keeps every result forever.',
  killers: ['1c-forgetting'],
  rule: 'bounds-server-memory',
});

class Mutant extends AtMostOnceServer {
  protected override mayForget(): boolean {
    return false;
  }
}

export const start = startWithServer(Mutant);
