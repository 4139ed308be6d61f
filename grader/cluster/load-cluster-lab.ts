import fs from 'node:fs';
import path from 'node:path';
import { gradingFolder } from '../course/paths.ts';
import { UsageError } from '../util/usage-error.ts';
import type { ClusterLab } from '../kit/cluster-lab.ts';
import { LABS, type Lab } from '../labs/index.ts';

export const hasCluster = (lab: Lab): boolean =>
  fs.existsSync(path.join(gradingFolder(lab), 'cluster.ts'));

/**
 * Loads a lab's `cluster.ts`.
 * @throws UsageError if the lab can't run as a cluster
 */
export async function loadClusterLab(lab: Lab): Promise<ClusterLab> {
  if (!hasCluster(lab)) {
    const names = LABS.filter(hasCluster).map(({ id }) => id);
    throw new UsageError(`${lab.id} does not run as a cluster. These do: ${names.join(', ')}.`);
  }
  const module = (await import(`../labs/${lab.folder}/cluster.ts`)) as { cluster: ClusterLab };
  return module.cluster;
}
