import type { Lab } from '../../../kit/manifest.ts';
import type { TaskRunner } from './host-pool.ts';

/** Runs each task in a new host, for callers that rarely need one and have no pool open. */
export const createOneOffRunner = (lab: Lab): TaskRunner => ({
  jobs: 1,
  async run(bundle, task) {
    const { HostProgram } = await import('./host-program.ts');
    const { ProcessPool } = await import('./process-pool.ts');
    const pool = new ProcessPool(new HostProgram({ lab: lab.folder, scenarios: {} }), { jobs: 1 });
    return pool.run(bundle, task).finally(() => pool.end());
  },
});
