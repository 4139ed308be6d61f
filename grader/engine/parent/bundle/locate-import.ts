import path from 'node:path';
import { toPosixPath } from '../../../util/to-posix-path.ts';

/** The place in `labs/` that an import names. */
export type LabLocation = {
  /** A lab's folder, or `harness`. */
  readonly folder: string;
  /** The path within that folder, which may be empty or lack its extension. */
  readonly name: string;
  /** Whether the path leads into a workspace's installed course, which has no student's files. */
  readonly isInPackage: boolean;
};

const PACKAGE = 'node_modules/partial-failure/';

/** A path that climbs out of the course may come back in through folders of other names. */
const IN_LABS = new RegExp(`^(|${PACKAGE}|\\.\\./(?:.*/)?)(?<!/grader/)labs/([^/]+)/?(.*?)/?$`);

/**
 * Finds what an import names when the labs are side by side, as in a clone. The result doesn't
 * depend on where the files really are, so an import means the same wherever it is graded.
 * @param from the importing file's folder relative to `labs/`, such as `lab4-kv/util`
 */
export function locateImport(specifier: string, from: string): LabLocation | undefined {
  const start = specifier.startsWith('.') ? `labs/${from}` : 'node_modules';
  const plain = specifier.replaceAll('\\', '/').replace(/^#course\//, 'partial-failure/');
  const target = toPosixPath(path.join(start, plain));
  const [, top = '', folder, name = ''] = IN_LABS.exec(target) ?? [];
  return folder === undefined ? undefined : { folder, name, isInPackage: top.endsWith(PACKAGE) };
}
