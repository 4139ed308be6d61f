import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server ignores a call if it has executed one with a higher sequence number.',
  killers: ['1b-overtaken', '1b-swarm'],
  rule: 'answers-eventually',
});

class Mutant extends AtMostOnceServer {
  protected override isSettled({ results }: ClientRecord, number: number): boolean {
    return number < Math.max(0, ...Object.keys(results).map(Number));
  }
}

export const start = startWithServer(Mutant);
