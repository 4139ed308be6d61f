/** Describes which output files are missing, and how far their reduce tasks got. */
import type { FileName } from '../../../../labs/lab2-mapreduce/types.ts';
import type { Evidence, MonitorContext } from '../../../kit/monitor.ts';
import { cite, formatMs } from '../../../kit/values.ts';
import { isFormForgiven } from './output-form.ts';
import type { RunFacts } from './run-facts.ts';

export type Cause = { readonly text: string; readonly proof: readonly Evidence[] };
type Options = Pick<MonitorContext, 'options'>;

export const inOrder = (rows: readonly Evidence[]): Evidence[] =>
  rows.toSorted((a, b) => a.at - b.at);

export const listMissingOutputs = (context: Options, { job, outputs }: RunFacts): FileName[] =>
  [...(job?.output ?? [])]
    .filter(([name, text]) => !outputs.has(name) && (text !== '' || !isFormForgiven(context)))
    .map(([name]) => name);

/** Describes a job whose output is complete although `runJob` hasn't resolved. */
export function describeCompleteOutput(context: Options, facts: RunFacts): Cause | undefined {
  const last = [...facts.outputs.values()].at(-1);
  if (!last || listMissingOutputs(context, facts).length > 0) return undefined;
  const since = formatMs(Math.round(last.created.at));
  // Some scenarios tolerate a missing file if it would be empty.
  const hasAll = [...(facts.job?.output.keys() ?? [])].every((name) => facts.outputs.has(name));
  const files = hasAll ? 'output files' : 'output files that need any lines';
  return {
    text: `All ${files} have existed since ${since}, but runJob has not resolved.`,
    proof: [cite(last.created, `${last.name} is created, so all ${files} exist`)],
  };
}

/** The workers that have reduced every key of a file, in the order in which they finished. */
export function findReducers(name: FileName, { job, workers, world }: RunFacts) {
  const lines = job?.linesOf(name) ?? [];
  return workers
    .map((id) => world.node(id))
    .flatMap((worker) => {
      // A crash ends the attempt, so all the keys must be from one life.
      const ends = [...worker.reductionsByLife.values()]
        .map((reduced) => lines.flatMap(({ key }) => reduced.get(key) ?? []))
        .findLast(({ length }) => length === lines.length);
      const end = ends?.toSorted((a, b) => a.at - b.at).at(-1);
      if (!end) return [];
      return [{ worker, end, crash: [...worker.crashes.values()].find(({ at }) => at >= end.at) }];
    })
    .toSorted((a, b) => a.end.at - b.end.at);
}

type Reducer = ReturnType<typeof findReducers>[number];

function describeReducer(name: FileName, { worker, end, crash }: Reducer): Cause {
  const { id, lastWrite } = worker;
  const reduced = cite(end, `reduces the last key of ${name}`);
  const said = `${id} had reduced every key of ${name} by ${formatMs(Math.round(end.at))}`;
  if (crash)
    return {
      text: `${said}, but crashed before renaming a file to ${name}.`,
      proof: [reduced, cite(crash, 'crashes')],
    };
  if (!lastWrite || lastWrite.event.at < end.at)
    return { text: `${said}, but has not written the result.`, proof: [reduced] };
  return {
    text: `${said} and wrote ${lastWrite.name}, but has not renamed any file to ${name}.`,
    proof: [cite(lastWrite.event, `writes the rest of ${lastWrite.name}`)],
  };
}

export function describeMissingOutput(name: FileName, facts: RunFacts): Cause {
  const rename = facts.renames.get(name);
  if (rename) {
    const { event, from } = rename;
    return {
      text: `${event.node} asked to rename ${from} to ${name}, but the rename has not happened.`,
      proof: [cite(event, `calls rename(${from}, ${name})`)],
    };
  }
  const reducers = findReducers(name, facts);
  // Show the first reducer too: it may hold a lock that the last one is waiting for.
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
    return { text: `${name} has no keys, but the file must still exist.`, proof: [] };
  const isBegun = lines.some(({ key }) => facts.begunKeys.has(key));
  const text = isBegun
    ? `The reduce task for ${name} has started, but no worker has reduced all its keys.`
    : `No worker has called job.reduce for any key of ${name}.`;
  return { text, proof: [] };
}
