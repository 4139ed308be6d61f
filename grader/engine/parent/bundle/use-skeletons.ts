import path from 'node:path';
import type { Plugin } from 'esbuild';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { GraderFault } from '../../../util/grader-fault.ts';
import { ROOT, WORKSPACE } from '../../../course/paths.ts';
import { findFileWithOtherCase, findSuppliedFile, isInside } from '../../../util/find-file.ts';
import { findOwner, type ProgramFolder } from './program-folder.ts';
import { resolveImport } from './resolve-import.ts';
import { findSkeleton } from '../../../course/skeletons.ts';
import type { SourceFiles } from '../../../util/source-files.ts';

const LABS_FOLDER = path.join(WORKSPACE, 'labs');

/** Pairs each file that students write (`given.written`) with the path of its skeleton. */
const listSkeletons = ({ root, given }: ProgramFolder): [string, string][] =>
  (given?.written ?? []).map((file) => [path.join(root, file), `labs/${given?.folder}/${file}`]);

const describeMissingSkeleton = (file: string): string =>
  `${path.basename(file)} was not submitted, and its skeleton is missing from the course. ` +
  'Grade with a fresh copy of the course.';

/**
 * An esbuild plugin that substitutes skeletons (starter files) for missing files. It skips the
 * workspace's `labs/` folder: a file missing there was probably deleted by accident, and the
 * student can restore it.
 * @param missing receives the paths of the missing files, relative to the first program
 */
export function useSkeletons(
  programs: readonly ProgramFolder[],
  missing: string[],
  files: SourceFiles,
): Plugin {
  const outsideLabs = programs.filter(({ root }) => root !== ROOT && !isInside(root, LABS_FOLDER));
  const skeletons = new Map(outsideLabs.flatMap(listSkeletons));
  const substitutes = new Map<string, string>();
  return {
    name: 'skeletons',
    setup(hooks) {
      hooks.onResolve({ filter: /^\./ }, ({ path: specifier, kind, resolveDir }) => {
        const target = resolveImport(specifier, resolveDir, programs) ?? '';
        // Another lab's file can't be imported, whether or not it was submitted.
        const owner = findOwner(resolveDir, programs);
        if (owner && !isInside(target, owner.root)) return undefined;
        const file = findSuppliedFile(target, (name) => skeletons.has(name), files) ?? target;
        const skeleton = skeletons.get(file);
        if (kind !== 'import-statement' || skeleton === undefined) return undefined;
        if (substitutes.has(file)) return { path: file };
        if (files.findKind(file) || findFileWithOtherCase(file, files) !== undefined)
          return undefined;
        const text = findSkeleton(skeleton);
        if (text === undefined) throw new GraderFault(describeMissingSkeleton(skeleton));
        substitutes.set(file, text);
        missing.push(toPosixPath(path.relative(programs[0]?.root ?? '', file)));
        return { path: file };
      });
      hooks.onLoad({ filter: /.*/ }, ({ path: file }) => {
        const contents = substitutes.get(file);
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
}

export function describeMissingFiles(files: readonly string[]): string[] {
  if (files.length === 0) return [];
  const were = files.length === 1 ? 'was' : 'were';
  return [
    `${files.join(', ')} ${were} not submitted. Each missing file was replaced by its ` +
      'skeleton, so its code counts as not implemented.',
  ];
}
