import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

type Manifest = Partial<Record<'dependencies' | 'devDependencies', Record<string, string>>>;
type LockFile = { readonly packages: Record<string, { version?: string; resolved?: string }> };

function checkLockFile({ read }: FileTree, lockFile: string): Problem[] {
  const file = lockFile.replace('package-lock', 'package');
  const { dependencies, devDependencies } = JSON.parse(read(file)) as Manifest;
  const { packages } = JSON.parse(read(lockFile)) as LockFile;
  const unpinned = Object.entries({ ...dependencies, ...devDependencies })
    .filter(
      ([name, version]) =>
        !/^\d+\.\d+\.\d+$/.test(version) || packages[`node_modules/${name}`]?.version !== version,
    )
    .map(([name]) => ({ file, text: `must pin ${name} to the exact release in its lock file.` }));
  const resolved = Object.keys(packages)
    .filter((name) => packages[name]?.resolved !== undefined)
    .map((name) => ({ file: lockFile, text: `has a "resolved" URL for ${name}. Remove it.` }));
  return [...unpinned, ...resolved];
}

/**
 * Checks that versions are pinned, and that lock files work with any registry. This isn't a quick
 * test, because students run those and may install packages of their own.
 */
export const checkPackages = (tree: FileTree): Problem[] =>
  tree.files
    .filter((file) => /^(grader\/.*\/)?package-lock\.json$/.test(file))
    .flatMap((file) => checkLockFile(tree, file));
