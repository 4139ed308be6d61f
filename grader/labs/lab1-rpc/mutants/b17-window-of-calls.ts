import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Call, type Memory } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server assumes that a call has ended once its client has made 128 later calls.',
  killers: ['1b-overtaken'],
  rule: 'answers-eventually',
});

class Mutant extends AtMostOnceServer {
  protected override memoryAfter(memory: Memory, call: Call, result: Result): Memory {
    const settled = Math.max(call.settled, call.number - 128);
    return super.memoryAfter(memory, { ...call, settled }, result);
  }
}

export const start = startWithServer(Mutant);
