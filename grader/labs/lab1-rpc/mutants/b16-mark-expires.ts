import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a minute, the server forgets that a call is in progress.',
  killers: ['1b-in-progress'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override markStarted(call: Call): void {
    super.markStarted(call);
    void this.env.sleep(60_000).then(() => this.markEnded(call));
  }
}

export const start = startWithServer(Mutant);
