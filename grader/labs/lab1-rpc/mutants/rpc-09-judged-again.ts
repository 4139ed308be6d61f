import { defineMutant } from '#kit/mutant';
import { balanceOf } from '../../../../labs/lab1-rpc/bank.ts';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server declines a retried transfer if the account no longer has enough money.',
  killers: ['1b-first-answer'],
  rule: 'correct-result',
});

class Mutant extends AtMostOnceServer {
  protected override resendReply(call: Call, known: Result): void {
    const { from, amount } = call.args as { from?: string; amount?: number };
    const balance = from === undefined ? Infinity : balanceOf(this.loadBooks(), from);
    const declined = { status: 'ok', value: { status: 'declined', balance } } as const;
    super.resendReply(call, balance < (amount ?? 0) ? declined : known);
  }
}

export const start = startWithServer(Mutant);
