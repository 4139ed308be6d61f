import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk uses exponential backoff with no upper limit.',
  killers: ['4b-nobody-there'],
  rule: 'calls-succeed',
});

class Mutant extends KvClerk {
  protected override retryUntil<Reply extends { status: string }>(
    deadline: Millis,
    ask: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    let silences = 0;
    return super.retryUntil(deadline, async () => {
      const reply = await ask();
      const left = Math.max(0, deadline - this.env.now());
      if (!reply) await this.env.sleep(Math.min(2 ** (silences++ / 2), left));
      return reply;
    });
  }
}

export const start = startWithClerk(Mutant);
