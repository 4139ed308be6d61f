import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The server caches only the result of each client's latest call.",
  killers: ['1b-overtaken', '1b-swarm'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override remember(record: ClientRecord, number: number, result: Result): ClientRecord {
    const youngest = Math.max(0, ...Object.keys(record.results).map(Number));
    return number < youngest ? record : { ...record, results: { [number]: result } };
  }
}

export const start = startWithServer(Mutant);
