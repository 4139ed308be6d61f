import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server detects a duplicate only if it repeats the last executed call.',
  killers: ['1b-overtaken', '1b-ghost', '1b-swarm'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override isSettled(): boolean {
    return false;
  }

  protected override remember(
    { settled }: ClientRecord,
    number: number,
    result: Result,
  ): ClientRecord {
    return { settled, results: { [number]: result } };
  }
}

export const start = startWithServer(Mutant);
