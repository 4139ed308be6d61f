import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The server doesn't cache results that are larger than 16 KB.",
  killers: ['1b-lost-reply'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override remember(record: ClientRecord, number: number, result: Result): ClientRecord {
    return JSON.stringify(result).length > 16_384 ? record : super.remember(record, number, result);
  }
}

export const start = startWithServer(Mutant);
