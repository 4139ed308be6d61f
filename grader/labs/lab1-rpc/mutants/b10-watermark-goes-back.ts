import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { RequestMessage } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server uses the watermark of the last request, even if an earlier one was higher.',
  killers: ['1b-ghost'],
  rule: 'at-most-once',
});

class Mutant extends AtMostOnceServer {
  readonly #lastWatermarks = new Map<string, number>();

  protected override isSettled(): boolean {
    return false;
  }

  protected override receiveRequest(request: RequestMessage, from: NodeId): void {
    const call = this.parseCall(request, from);
    if (!call) return;
    const before = this.#lastWatermarks.get(call.client) ?? 0;
    this.#lastWatermarks.set(call.client, call.settled);
    if (call.number >= before) super.receiveRequest(request, from);
  }
}

export const start = startWithServer(Mutant);
