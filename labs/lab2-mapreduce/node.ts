/** Given. Starts a node as either the coordinator or a worker. */
import type { NodeId } from '#harness';
import type { Files, Job, NodeEnv, Plan } from './types.ts';

/** The functions that you implement. They can use any RPC protocol you like. */
// oxlint-disable typescript/no-explicit-any -- the protocol is the student's
export type Parts = {
  createWorker(env: NodeEnv<any>, job: Job, files: Files, coordinator: NodeId): void;
  runJob(env: NodeEnv<any>, plan: Plan, workers: readonly NodeId[]): Promise<void>;
};
export type Start = (env: NodeEnv<any>, config: NodeConfig) => Application;
// oxlint-enable typescript/no-explicit-any

export type NodeConfig =
  | { readonly role: 'coordinator'; readonly plan: Plan; readonly workers: readonly NodeId[] }
  | {
      readonly role: 'worker';
      readonly job: Job;
      readonly files: Files;
      readonly coordinator: NodeId;
    };

/** The interface that a node exposes to the grader. */
export type Application = {
  /** Coordinator only. Resolves when the job is done. */
  finished?(): Promise<null>;
};

export function startWith({ createWorker, runJob }: Parts): Start {
  for (const [name, part] of Object.entries({ createWorker, runJob }))
    if (typeof part !== 'function')
      throw new TypeError(`${name} is not a function: look at the file that exports it`);
  return (env, config) => {
    if (config.role === 'worker') {
      createWorker(env, config.job, config.files, config.coordinator);
      return {};
    }
    // Call runJob on every start, so that its handlers are registered before any request arrives.
    const job = runJob(env, config.plan, config.workers);
    env.spawn('runJob', () => job);
    return { finished: () => job.then(() => null) };
  };
}
