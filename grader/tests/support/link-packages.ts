import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../../course/paths.ts';

const FORMATTER = 'grader/course/install/formatter/node_modules';

/**
 * Symlinks the installed packages into a copy of the course. Each package is linked separately so
 * that the copy has its own node_modules folder. Deleting the copy then also deletes any bundles or
 * other files cached there.
 */
export function linkPackages(copy: string): void {
  const packages = path.join(copy, 'node_modules');
  fs.mkdirSync(packages, { recursive: true });
  for (const name of fs.readdirSync(path.join(ROOT, 'node_modules')))
    if (/^(\.bin$|[^.])/.test(name))
      fs.symlinkSync(path.join(ROOT, 'node_modules', name), path.join(packages, name), 'junction');
  const [ours, theirs] = [path.join(ROOT, FORMATTER), path.join(copy, FORMATTER)];
  if (fs.existsSync(ours) && fs.existsSync(path.dirname(theirs)) && !fs.existsSync(theirs))
    fs.symlinkSync(ours, theirs, 'junction');
}
