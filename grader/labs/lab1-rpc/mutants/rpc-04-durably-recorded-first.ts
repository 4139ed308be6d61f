import { defineMutant } from '#kit/mutant';
import { AtMostOnceServer, type Call } from '../../../../solutions/lab1-rpc/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server saves an empty `ok` when a call begins, and returns it after a crash.',
  killers: ['1c-torn-moment', '1c-next-life', '1c-storm'],
  rule: 'correct-result',
});

class Mutant extends AtMostOnceServer {
  /** Treats reads as writes, so their results replace the null that `markStarted` saves. */
  protected override isRead(): boolean {
    return false;
  }

  protected override markStarted(call: Call): void {
    super.markStarted(call);
    const done = this.memoryAfter(this.loadMemory(), call, { status: 'ok', value: null });
    this.save(this.loadBooks(), done);
  }
}

export const start = startWithServer(Mutant);
