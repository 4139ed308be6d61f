import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type ClientRecord } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The server keeps only each client's last 50 results, even if older calls are pending.",
  killers: ['1c-forgetting'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override forget(record: ClientRecord, watermark: number): ClientRecord {
    const { settled, results } = super.forget(record, watermark);
    return { settled, results: Object.fromEntries(Object.entries(results).slice(-50)) };
  }
}

export const start = startWithServer(Mutant);
