import { defineMutant } from '#kit/mutant';
import type { OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "If a bank doesn't reply, a client also sends the request to a different bank.",
  killers: ['1d-two-banks'],
  rule: 'nothing-invented',
});

class Mutant extends DurableRpcClient {
  readonly #banks = new Set<string>();

  protected override send(call: OpenCall): void {
    this.#banks.add(call.to);
    const other = [...this.#banks].find((bank) => bank !== call.to);
    super.send(call);
    if (call.tries > 2 && other !== undefined) this.env.net.send(other, this.buildRequest(call));
  }
}

export const start = startWithDurableClient(Mutant);
