import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { LogReplica, type TaggedCommand } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server queues the commands that Raft applies, and executes them 5 ms later.',
  killers: ['4a-first-writes'],
  rule: 'replicas-agree',
});

class Mutant extends LogReplica {
  readonly #queue: [Index, TaggedCommand][] = [];

  protected override apply(index: Index, tagged: TaggedCommand): void {
    this.#queue.push([index, tagged]);
    this.env.spawn('execute', async () => {
      await this.env.sleep(5);
      for (const entry of this.#queue.splice(0)) super.apply(...entry);
    });
  }
}

export const start = startWithReplica(Mutant);
