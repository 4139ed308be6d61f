import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server records on disk that a call has begun, and ignores that call after a crash.',
  killers: ['1c-next-life', '1c-torn-moment', '1c-storm'],
  rule: 'answers-eventually',
});

/** The placeholder result of a call that has begun. It is never sent to the client. */
const BEGUN = 'begun';

class Mutant extends AtMostOnceServer {
  /** Treats reads as writes, so that their results also overwrite the placeholder. */
  protected override isRead(): boolean {
    return false;
  }

  protected override markStarted(call: Call): void {
    super.markStarted(call);
    const begun = this.memoryAfter(this.loadMemory(), call, { status: 'ok', value: BEGUN });
    this.save(this.loadBooks(), begun);
  }

  protected override resendReply(call: Call, known: Result): void {
    if (known.status !== 'ok' || known.value !== BEGUN) super.resendReply(call, known);
  }
}

export const start = startWithServer(Mutant);
