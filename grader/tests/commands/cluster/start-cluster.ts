import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import type { NodeId } from '#harness';
import { Cluster, type ClusterOptions } from '../../../cluster/cluster.ts';
import type { NodeExit } from '../../../cluster/node-handle.ts';
import { solutionEntry } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import type { Lab } from '../../../labs/index.ts';
import { openSubmission, type Program } from '../../../engine/parent/submission/submission.ts';

export type TestCluster = {
  readonly cluster: Cluster;
  readonly program: Program;
  /** The nodes that exited unexpectedly. */
  readonly ends: readonly { readonly node: NodeId; readonly end: NodeExit }[];
};

/**
 * Starts a cluster in a temporary folder. `onEnd` registers the cleanup, which stops the cluster
 * and deletes the folder.
 */
export async function startTestCluster(
  options: Pick<ClusterOptions, 'roles'> &
    Partial<Omit<ClusterOptions, 'lab'>> & { readonly lab?: Lab; readonly entry?: string },
  onEnd: (stop: () => Promise<void>) => void = onTestFinished,
): Promise<TestCluster> {
  const lab = options.lab ?? findLab('lab3');
  const { program } = await openSubmission(lab, options.entry ?? solutionEntry(lab));
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'cluster-'));
  const ends: { node: NodeId; end: NodeExit }[] = [];
  const cluster = await Cluster.start({
    lab,
    code: program.code,
    folder,
    onFailure: (node, end) => void ends.push({ node, end }),
    ...options,
  });
  onEnd(async () => {
    await cluster.stop();
    fs.rmSync(folder, { recursive: true });
  });
  return { cluster, program, ends };
}
