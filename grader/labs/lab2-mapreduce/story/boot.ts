import type { BootNode, Env, NodeId, Plain } from '#harness';
import type { NodeConfig } from '../../../../labs/lab2-mapreduce/node.ts';
import { createBoot, type NodeProgram } from '../../../kit/lab-kit.ts';
import { createFiles, serveFiles } from './file-store.ts';
import type { InputTexts } from './sequential.ts';
import { simulatedApps, type SimulatedAppName } from './simulated-apps.ts';
import { createSimulatedJob } from './simulated-job.ts';

/** The job's definition, from which the rules compute the expected output. */
export type JobOptions = {
  readonly app: SimulatedAppName;
  readonly inputs: InputTexts;
  readonly reducers: number;
};

/** A node's role and its settings. */
export type NodeOptions =
  | ({ readonly role: 'files' } & JobOptions)
  | {
      readonly role: 'coordinator';
      readonly inputs: readonly string[];
      readonly reducers: number;
      readonly workers: readonly NodeId[];
    }
  | {
      readonly role: 'worker';
      readonly app: SimulatedAppName;
      readonly inputs: readonly string[];
      readonly reducers: number;
      readonly coordinator: NodeId;
    };

export function createMapReduceBoot(program: NodeProgram, role: Plain): BootNode {
  const options = role as unknown as NodeOptions;
  if (options.role === 'files')
    return (env, life) => {
      const { app, inputs, reducers } = options;
      life.probe('job', { app, inputs, reducers });
      return serveFiles(env as never, life, inputs);
    };
  return (env, life) =>
    createBoot(program, () => createConfig(env as Env, life, options))(env, life);
}

function createConfig(
  env: Env,
  life: Parameters<BootNode>[1],
  options: Exclude<NodeOptions, { role: 'files' }>,
): NodeConfig {
  const plan = Object.freeze({
    inputs: Object.freeze([...options.inputs]),
    reducers: options.reducers,
  });
  if (options.role === 'coordinator') {
    const workers = Object.freeze([...options.workers]);
    life.probe('workers', workers);
    return Object.freeze({ role: 'coordinator', plan, workers });
  }
  return Object.freeze({
    role: 'worker',
    job: createSimulatedJob(env, life, simulatedApps[options.app], plan),
    files: createFiles(env as never, life),
    coordinator: options.coordinator,
  });
}
