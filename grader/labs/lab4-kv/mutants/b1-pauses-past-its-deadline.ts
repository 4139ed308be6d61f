import { defineMutant } from '#kit/mutant';
import type { Millis } from '#harness';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk finishes its pause between retries even after the deadline.',
  killers: ['4b-nobody-there'],
  rule: 'ends-by-deadline',
});

class Mutant extends KvClerk {
  protected override async retryUntil<Reply extends { status: string }>(
    deadline: Millis,
    ask: () => Promise<Reply | undefined>,
  ): Promise<Reply | undefined> {
    let tries = 0;
    return super.retryUntil(deadline, async () => {
      const reply = await ask();
      if (reply?.status === 'not-leader' && ++tries % this.servers.length === 0)
        await this.env.sleep(80);
      return reply;
    });
  }
}

export const start = startWithClerk(Mutant);
