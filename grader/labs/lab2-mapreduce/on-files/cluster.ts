/** Sets up the coordinator and worker processes for MapReduce on real files. */
import type { BootRealNode, Env, NodeId, Plain, TraceEvent } from '#harness';
import type { NodeConfig } from '../../../../labs/lab2-mapreduce/node.ts';
import type { NodeRow, NodeView, ProcessLab } from '../../../kit/cluster-lab.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { createFileJob } from './file-job.ts';
import type { PairsSize } from './job-size.ts';
import { createRealFiles } from './real-files.ts';
import { createApp, type FileJobRole } from './roles.ts';

function createConfig(env: Env, life: Parameters<BootRealNode>[1], role: FileJobRole): NodeConfig {
  if (role.role === 'coordinator') {
    const { inputs, reducers, workers } = role;
    return { role: 'coordinator', plan: { inputs, reducers }, workers };
  }
  const { choice, pieces, output, coordinator } = role;
  return {
    role: 'worker',
    job: createFileJob(env, life, createApp(choice, pieces), role),
    files: createRealFiles(life, pieces, output),
    coordinator,
  };
}

/** Counts a worker's finished map tasks. A crash loses their output, so it resets the count. */
class WorkerView implements NodeView {
  /** The size of each task's output, by input. */
  readonly #mapped = new Map<string, PairsSize>();

  observe(event: TraceEvent): void {
    if (event.type !== 'probe' || event.name !== 'mapped') return;
    const { input, size } = event.data as { input: string; size: PairsSize };
    this.#mapped.set(input, size);
  }

  describe(): NodeRow {
    const { user, system } = process.cpuUsage();
    const facts = {
      mapped: String(this.#mapped.size),
      seconds: ((user + system) / 1e6).toFixed(1),
    };
    return { group: 'workers', state: 'works', facts, details: [...this.#mapped] };
  }
}

export const cluster: ProcessLab = {
  createBoot: (program: NodeProgram, role: Plain): BootRealNode => {
    const options = role as unknown as FileJobRole;
    return (env, life) =>
      createBoot(program, () => createConfig(env as Env, life, options))(env, life);
  },
  createView: (_node: NodeId, _role: Plain) => new WorkerView(),
};
