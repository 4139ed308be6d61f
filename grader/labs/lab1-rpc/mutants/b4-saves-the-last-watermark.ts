import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Call, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The server saves the last executed call's watermark, even if it is lower than before.",
  killers: ['1b-ghost'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  protected override memoryAfter(memory: Memory, call: Call, result: Result): Memory {
    const after = super.memoryAfter(memory, call, result);
    const { results = {} } = after[call.client] ?? {};
    return { ...after, [call.client]: { settled: call.settled, results } };
  }
}

export const start = startWithServer(Mutant);
