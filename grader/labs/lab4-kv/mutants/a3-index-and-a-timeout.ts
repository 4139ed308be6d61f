import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Submitted } from '../../../../labs/lab4-kv/types.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A request accepts any result at its log index, unless it has waited for 100 ms.',
  killers: ['4a-another-in-its-place'],
  rule: 'answers-after-commit',
});

class Mutant extends LogReplica {
  protected override isMine(): boolean {
    return true;
  }

  override submit(command: Plain): Promise<Submitted> {
    const timeout = this.env.sleep(100).then((): Submitted => ({ status: 'unknown' }));
    return Promise.race([super.submit(command), timeout]);
  }
}

export const start = startWithReplica(Mutant);
