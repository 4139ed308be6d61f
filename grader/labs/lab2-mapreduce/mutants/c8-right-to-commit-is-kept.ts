import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import type { Files, NodeEnv } from '../../../../labs/lab2-mapreduce/types.ts';
import { parts } from '../../../../solutions/lab2-mapreduce/index.ts';

export const declaration = defineMutant({
  mistake:
    'Only the first worker to ask for permission may rename an output file, even if it then dies.',
  killers: ['2c-death-at-each-step'],
  rule: 'finishes',
});

type CommitEnv = NodeEnv<{ MayCommit(args: { name: string }): boolean }>;

const askFirst = (env: CommitEnv, files: Files, coordinator: NodeId): Files => ({
  ...files,
  async rename(from, name) {
    while (!(await env.rpc.call(coordinator, 'MayCommit', { name }, { timeout: 200 })))
      await env.sleep(100);
    return files.rename(from, name);
  },
});

export const start = startWith({
  createWorker: (env, job, files, coordinator) =>
    parts.createWorker(env, job, askFirst(env, files, coordinator), coordinator),
  runJob(env: CommitEnv, plan, workers) {
    const committers = new Map<string, NodeId>();
    env.rpc.handle('MayCommit', ({ name }, from) => {
      if (!committers.has(name)) committers.set(name, from);
      return committers.get(name) === from;
    });
    return parts.runJob(env, plan, workers);
  },
});
