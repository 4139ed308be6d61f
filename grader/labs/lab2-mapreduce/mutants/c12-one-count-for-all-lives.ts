import type { Millis, NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

export const declaration = defineMutant({
  mistake:
    'The coordinator drops messages with a low sequence number, even from a restarted worker.',
  killers: ['2c-long-silence'],
  rule: 'finishes',
});

type Numbered = Progress & { readonly number?: number };

/** Numbers each reply with the worker's uptime, so the numbers start over after a restart. */
class NumberingWorker extends Worker {
  readonly #startedAt: Millis = this.env.now();

  protected override async report(name: string, run: () => Promise<Progress>): Promise<Numbered> {
    const progress = await super.report(name, run);
    return { ...progress, number: this.env.now() - this.#startedAt };
  }
}

class Mutant extends Coordinator {
  readonly #highest = new Map<NodeId, number>();

  protected override prepareRequest(
    task: Task,
    worker: NodeId,
  ): () => Promise<Progress | undefined> {
    const ask = super.prepareRequest(task, worker);
    return async () => {
      const reply: Numbered | undefined = await ask();
      const number = reply?.number ?? 0;
      if (number < (this.#highest.get(worker) ?? 0))
        return this.env.sleep(100).then(() => undefined);
      this.#highest.set(worker, number);
      return reply;
    };
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new NumberingWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new Mutant(env, plan, workers).run(),
});
