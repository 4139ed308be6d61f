import type { NodeId } from '#harness';
import { Coordinator, type Task } from '../../../../../solutions/lab2-mapreduce/coordinator.ts';

/** Returns a coordinator that gives each task of one kind to at most ten different workers. */
export const limitWorkers = (kind: Task['kind']): typeof Coordinator =>
  class Mutant extends Coordinator {
    readonly #workers = new Map<Task, Set<NodeId>>();

    protected override chooseTask(worker: NodeId): Task | undefined {
      const task = super.chooseTask(worker);
      if (task?.kind !== kind) return task;
      const tried = this.#workers.get(task) ?? new Set();
      if (tried.size >= 10 && !tried.has(worker)) return undefined;
      this.#workers.set(task, tried.add(worker));
      return task;
    }
  };
