/** How far the reduce task for an output file has come, if the file does not exist. */
import type { Millis } from '#harness';
import type { FileName } from '../../../../labs/lab2-mapreduce/types.ts';
import type { Evidence } from '../../../kit/monitor.ts';
import { formatMs, proof } from '../../../kit/values.ts';
import type { RunFacts, WorkerFacts } from './run-facts.ts';

export type Cause = { readonly text: string; readonly proof: readonly Evidence[] };

/** The workers that have reduced all keys of the file, and when; the latest comes last. */
export function findReducers(name: FileName, { job, workers, world }: RunFacts) {
  const lines = job?.linesOf(name) ?? [];
  return workers
    .map((id) => world.node(id))
    .filter(({ reductions }) => lines.length > 0 && lines.every(({ key }) => reductions.has(key)))
    .map((worker) => {
      const at = Math.max(...lines.map(({ key }) => worker.reductions.get(key)?.at ?? 0));
      return { worker, at, crashAt: [...worker.crashes.values()].find((crash) => crash >= at) };
    })
    .toSorted((a, b) => a.at - b.at);
}

type Reducer = { worker: WorkerFacts; at: Millis; crashAt: Millis | undefined };

function describeReducer(name: FileName, { worker, at, crashAt }: Reducer): Cause {
  const { id, lastWrite } = worker;
  const reduced = proof(at, id, `has reduced all keys of ${name}`);
  const said = `${id} had reduced all keys of ${name} at ${formatMs(Math.round(at))}`;
  if (crashAt !== undefined)
    return {
      text: `${said}, and crashed before its rename.`,
      proof: [reduced, proof(crashAt, id, `crashes before it has renamed a file to ${name}`)],
    };
  if (!lastWrite || lastWrite.at < at)
    return { text: `${said}, but has not written them.`, proof: [reduced] };
  return {
    text: `${said}, and has written ${lastWrite.name}, but has renamed no file to ${name}.`,
    proof: [proof(lastWrite.at, id, `writes the rest of ${lastWrite.name}`)],
  };
}

export function describeMissingOutput(name: FileName, facts: RunFacts): Cause {
  const rename = facts.renames.get(name);
  if (rename) {
    const { at, node, from } = rename;
    return {
      text: `${node} has asked to rename ${from} to ${name}, but that rename has not happened.`,
      proof: [proof(at, node, `calls rename(${from}, ${name})`)],
    };
  }
  const reducers = findReducers(name, facts);
  // The first may hold something that the last waits for.
  const causes = reducers
    .filter((_, i) => i === 0 || i === reducers.length - 1)
    .map((reducer) => describeReducer(name, reducer));
  if (causes.length > 0)
    return {
      text: causes.map(({ text }) => text).join(' '),
      proof: causes.flatMap((c) => c.proof),
    };
  const lines = facts.job?.linesOf(name) ?? [];
  if (lines.length === 0)
    return { text: `${name} has no keys, but it must exist all the same.`, proof: [] };
  const isBegun = lines.some(({ key }) => facts.begunKeys.has(key));
  const text = isBegun
    ? `The reduce task for ${name} has begun, but no worker has reduced all its keys.`
    : `No worker has begun to reduce a key of ${name}.`;
  return { text, proof: [] };
}
