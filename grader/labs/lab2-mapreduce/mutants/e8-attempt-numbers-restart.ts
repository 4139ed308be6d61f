import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { parts } from '../../../../solutions/lab2-mapreduce/index.ts';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

export const declaration = defineMutant({
  mistake: 'Temporary files are named by an attempt number, which starts over after a restart.',
  killers: ['2e-two-tasks-at-once'],
  rule: 'output-is-whole',
});

class NumberingCoordinator extends Coordinator {
  #attempts = 0;

  protected override prepareRequest(
    task: Task,
    worker: NodeId,
  ): () => Promise<Progress | undefined> {
    if (task.kind === 'map') return super.prepareRequest(task, worker);
    const sources = this.maps.map((map) => map.completedBy ?? worker);
    const args = { partition: task.index, sources, attempt: ++this.#attempts };
    return () => this.env.rpc.call(worker, 'Reduce', args, { timeout: 400 });
  }
}

class NumberedWorker extends Worker {
  /** The attempt number of each reduce task. */
  readonly #numbers = new Map<number, number>();

  override start(): void {
    const { rpc } = this.env;
    rpc.handle('Map', ({ map }) => this.report(`map ${map}`, () => this.runMap(map)));
    rpc.handle('Fetch', ({ map, partition }) => this.outputs.get(map)?.[partition] ?? null);
    rpc.handle('Reduce', (args) => {
      const { partition, sources, attempt } = args as typeof args & { attempt: number };
      return this.report(`reduce ${partition}`, () => {
        this.#numbers.set(partition, attempt);
        return this.runReduce(partition, sources);
      });
    });
  }

  protected override temporaryName(partition: number): string {
    return `tmp-${this.#numbers.get(partition)}`;
  }
}

export const start = startWith({
  ...parts,
  runJob: (...args) => new NumberingCoordinator(...args).run(),
  createWorker: (...args) => new NumberedWorker(...args).start(),
});
