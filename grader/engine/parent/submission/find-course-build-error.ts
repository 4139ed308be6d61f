import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Lab } from '../../../kit/manifest.ts';
import { BundleError } from '../bundle/bundle-submission.ts';
import { displayPath } from '../../../course/paths.ts';
import { readSubmission } from './submission.ts';

/** Checks that the course's own files build, using an empty submission. Returns any error. */
export async function findCourseBuildError(lab: Lab): Promise<string | undefined> {
  let folder: string | undefined;
  try {
    folder = fs.mkdtempSync(path.join(fs.realpathSync(os.tmpdir()), 'skeleton-'));
    const built = await readSubmission(lab, path.join(folder, 'index.ts'), 'solution');
    const [error] = built instanceof BundleError ? built.messages : [];
    return error?.replaceAll(displayPath(folder), `labs/${lab.folder}`);
  } catch {
    // The check couldn't run, for example because this copy lacks the earlier labs' solutions.
    return undefined;
  } finally {
    if (folder) fs.rmSync(folder, { recursive: true, force: true });
  }
}
