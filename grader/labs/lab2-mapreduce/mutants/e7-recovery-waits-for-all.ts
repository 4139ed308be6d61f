import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted coordinator waits for a reply from every worker before it resumes.',
  killers: ['2e-storm'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  override async run(): Promise<void> {
    if (this.env.disk.load('memory')) await Promise.all(this.workers.map((id) => this.#ping(id)));
    return super.run();
  }

  async #ping(worker: string): Promise<void> {
    const args = { map: 0, partition: 0 };
    let reply: string | null | undefined;
    while (reply === undefined)
      reply = await this.env.rpc.call(worker, 'Fetch', args, { timeout: 200 });
  }
}

export const start = startWithCoordinator(Mutant);
