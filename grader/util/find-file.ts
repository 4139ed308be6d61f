/** Resolves a submission's relative imports to files. */
import path from 'node:path';
import { DISK } from './source-files.ts';

/** Lists the files that an import path could refer to, in order of precedence. */
export const listCandidates = (target: string): string[] => [
  target,
  `${target}.ts`,
  target.replace(/\.js$/, '.ts'),
  path.join(target, 'index.ts'),
  `${target}.js`,
];

/** Resolves an import if it refers to a course-provided file, even if that file isn't on disk. */
export function findSuppliedFile(
  target: string,
  isSupplied: (file: string) => boolean,
  files = DISK,
): string | undefined {
  const match = listCandidates(target).find(
    (file) => isSupplied(file) || files.findKind(file) === 'file',
  );
  return match !== undefined && isSupplied(match) ? match : undefined;
}

/**
 * Resolves an import path as TypeScript would. We avoid esbuild's resolver because it reads any
 * package.json along the way, even one that isn't a regular file.
 */
export function findFile(target: string, files = DISK): string | undefined {
  const match = listCandidates(target).find((file) => files.findKind(file) === 'file');
  return match ?? (files.findKind(target) && target);
}

/**
 * Finds a file whose name matches `file` except for case. An import with the wrong case would work
 * only on case-insensitive file systems.
 */
export function findFileWithOtherCase(file: string, files = DISK): string | undefined {
  const name = path.basename(file);
  const names = files.list(path.dirname(file));
  if (names.includes(name)) return undefined;
  return names.find((entry) => entry.toLowerCase() === name.toLowerCase());
}

/** Like `fs.realpathSync`, but the file may be missing, since the course can supply it instead. */
export const realPath = (file: string, files = DISK): string =>
  files.findKind(file)
    ? files.resolveLinks(file)
    : path.join(files.resolveLinks(path.dirname(file)), path.basename(file));

/** Whether `file` is under `folder`, excluding any node_modules below `folder`. */
export const isInside = (file: string, folder: string): boolean =>
  file.startsWith(folder + path.sep) &&
  !file.includes(`${path.sep}node_modules${path.sep}`, folder.length);
