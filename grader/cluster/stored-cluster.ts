/** Makes sure that the disks in a `--data` folder are only reopened by a cluster that fits them. */
import fs from 'node:fs';
import path from 'node:path';
import { transformSync } from 'esbuild';
import { z } from 'zod';
import type { Millis, NodeId } from '#harness';
import type { NodeRoles } from '../kit/lab-kit.ts';
import { joinNames } from '../kit/values.ts';
import { UsageError } from '../util/usage-error.ts';
import { writeFileAtomic } from '../util/write-file-atomic.ts';
import { PROGRAM_FILE } from './cluster.ts';
import { readDisks } from './data-folder.ts';
import { measureTraces } from './read-run.ts';

const RECORD_FILE = 'cluster.json';

const RECORD = z.object({
  version: z.literal(1),
  servers: z.int().positive(),
  /** Only present while the traces hold every event since the disks were empty. */
  traces: z.object({ bytes: z.int(), endsAt: z.number(), runs: z.int() }).optional(),
});
type ClusterRecord = z.infer<typeof RECORD>;

export type WantedCluster = {
  /** The value of `--nodes`. */
  readonly servers: number | undefined;
  readonly defaultServers: number;
  /** Every size that the lab can run at, in ascending order. */
  readonly sizes: readonly number[];
  readonly planNodes: (servers: number) => NodeRoles;
  /** The program's bundled code. */
  readonly code: string;
  /** Whether this program may run on disks that a different one wrote. */
  readonly acceptsChanges: boolean;
};

export type StoredCluster = {
  readonly roles: NodeRoles;
  /** Whether the disks were written by a program that differs from this one. */
  readonly hasCodeChanged: boolean;
  /** The earlier runs that this one continues. Undefined if they can't be checked together. */
  readonly earlier: { readonly runs: number; readonly endsAt: Millis } | undefined;
  /** Records that the nodes have stopped with complete traces, which the next run may continue. */
  recordEnd(endsAt: Millis): void;
};

/** Folders from before 2.1.0 have no record. @throws UsageError */
function readRecord(file: string): ClusterRecord | undefined {
  if (!fs.existsSync(file)) return undefined;
  let found: unknown;
  try {
    found = JSON.parse(fs.readFileSync(file, 'utf8').trim());
    return RECORD.parse(found);
  } catch {
    const { version = 1 } = Object(found) as { version?: number };
    throw new UsageError(
      version > 1
        ? `${file} was written by a later version of the course. Update the course.`
        : `${file} is damaged. Delete it, and the cluster's size will be taken from its disks.`,
    );
  }
}

/** Returns the size that the disks belong to. A smaller majority could forget their writes. */
function chooseSize(
  folder: string,
  wanted: WantedCluster,
  disks: readonly NodeId[],
  record: ClusterRecord | undefined,
): number {
  const { servers, defaultServers, sizes, planNodes } = wanted;
  if (disks.length === 0) return servers ?? defaultServers;
  const stored = sizes
    .filter((size) => size === (record?.servers ?? size))
    .find((size) => disks.every((node) => planNodes(size).has(node)));
  if (stored === undefined)
    throw new UsageError(
      `${folder} contains disks that don't belong to one cluster of this lab: ` +
        `${joinNames(disks)}. Choose a different folder.`,
    );
  if (servers !== undefined && servers !== stored)
    throw new UsageError(
      `${folder} contains disks for --nodes ${stored}, and a different size could lose their ` +
        `writes. Leave out --nodes, or choose a different folder for --nodes ${servers}.`,
    );
  return stored;
}

/** Removes comments and layout from a bundle, which has no types to begin with. */
const normalize = (code: string): string =>
  transformSync(code, { minifyWhitespace: true, legalComments: 'none' }).code;

type Comparison = 'same' | 'changed' | 'unknown';

/** Compares `code` with the program that last ran in the folder. */
function compareProgram(folder: string, code: string): Comparison {
  try {
    const last = fs.readFileSync(path.join(folder, PROGRAM_FILE), 'utf8');
    return last === code || normalize(last) === normalize(code) ? 'same' : 'changed';
  } catch {
    return 'unknown';
  }
}

function describeOtherProgram(folder: string, program: Comparison): string {
  const problem =
    program === 'changed'
      ? `The program has changed since it wrote the disks in ${folder}. An edit, a course ` +
        'update, or a different --solution, --entry or --base can cause that.'
      : `${path.join(folder, PROGRAM_FILE)} is missing or damaged, so it isn't known which ` +
        'program wrote the disks.';
  return [
    problem,
    'Nothing was started, because a program that stores its state in a different form could ' +
      'destroy the data.',
    'To go on with the same data, back up the folder, and add --accept-changes.',
    'The folder then gets no more verdicts.',
    'To start with empty disks, choose a different folder.',
  ].join('\n');
}

/**
 * Decides which nodes to run in a folder from `openDataFolder`, and records that.
 * @throws UsageError if the wanted cluster could lose writes that are in the folder
 */
export function openStoredCluster(folder: string, wanted: WantedCluster): StoredCluster {
  const file = path.join(folder, RECORD_FILE);
  const record = readRecord(file);
  const disks = readDisks(folder);
  const servers = chooseSize(folder, wanted, [...disks.keys()], record);
  const roles = wanted.planNodes(servers);
  const nodes = [...roles.keys()];
  const isFresh = [...disks.values()].every(({ saves }) => saves === 0);
  const missing = nodes.filter((node) => !disks.has(node));
  if (!isFresh && missing.length > 0)
    throw new UsageError(
      `${folder} has no disk for ${joinNames(missing)}. A server that starts over with an empty ` +
        'disk can lose acknowledged writes. Restore what is missing, or choose a different folder.',
    );
  const program = compareProgram(folder, wanted.code);
  if (program !== 'same' && !isFresh && !wanted.acceptsChanges)
    throw new UsageError(describeOtherProgram(folder, program));

  const bytes = measureTraces(folder, nodes);
  const traces = isFresh && bytes === 0 ? { bytes, endsAt: 0, runs: 0 } : record?.traces;
  const isContinued = traces?.bytes === bytes && (bytes === 0 || program === 'same');
  const earlier = isContinued ? traces : undefined;

  const write = (ended?: ClusterRecord['traces']): void => {
    const written: ClusterRecord = { version: 1, servers, traces: ended };
    writeFileAtomic(file, `${JSON.stringify(written)}\n`);
  };
  write();
  return {
    roles,
    hasCodeChanged: program === 'changed' && !isFresh,
    earlier,
    recordEnd(endsAt) {
      if (earlier) write({ bytes: measureTraces(folder, nodes), endsAt, runs: earlier.runs + 1 });
    },
  };
}
