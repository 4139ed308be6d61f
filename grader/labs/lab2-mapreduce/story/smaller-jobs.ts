import type { NodeId, Plain } from '#harness';
import type { NodeRoles } from '../../../kit/lab-kit.ts';
import type { NodeOptions } from './boot.ts';

type Files = readonly (readonly [name: string, text: string])[];

/** Replaces the input files and the number of reduce tasks in every node's role. */
function changeJob(roles: NodeRoles, files: Files, reducers: number): NodeRoles {
  const change = (role: NodeOptions): object =>
    role.role === 'files'
      ? { ...role, inputs: Object.fromEntries(files), reducers }
      : { ...role, inputs: files.map(([name]) => name), reducers };
  return new Map(
    [...roles].map(([node, role]): [NodeId, Plain] => [
      node,
      change(role as unknown as NodeOptions) as Plain,
    ]),
  );
}

/** Returns shorter versions of a text, with half the words or one word cut from either end. */
function shortenText(text: string): readonly string[] {
  const words = text.split(/(?<=\s)/);
  const half = Math.ceil(words.length / 2);
  const cuts = words.length > 2 ? [half, 1] : [1];
  return text === ''
    ? []
    : cuts.flatMap((count) => [words.slice(count).join(''), words.slice(0, -count).join('')]);
}

/** Proposes simpler jobs to the shrinker: fewer files, fewer reduce tasks, or shorter files. */
export function proposeSmallerJobs(roles: NodeRoles): readonly NodeRoles[] {
  const options = [...roles.values()] as unknown as readonly NodeOptions[];
  const job = options.find((role) => role.role === 'files');
  if (!job) return [];
  const { reducers } = job;
  const files: Files = Object.entries(job.inputs);
  const half = Math.ceil(files.length / 2);
  const fewerFiles =
    files.length < 2
      ? []
      : [files.slice(half), files.slice(0, half), ...files.map((_, i) => files.toSpliced(i, 1))];
  const shorterFiles = files.flatMap(([name, text], i) =>
    shortenText(text).map((shorter) => files.with(i, [name, shorter])),
  );
  const fewerReducers = reducers < 2 ? [] : [1, Math.floor(reducers / 2), reducers - 1];
  return [
    ...fewerFiles.map((fewer) => changeJob(roles, fewer, reducers)),
    ...fewerReducers.map((fewer) => changeJob(roles, files, fewer)),
    ...shorterFiles.map((shorter) => changeJob(roles, shorter, reducers)),
  ];
}
