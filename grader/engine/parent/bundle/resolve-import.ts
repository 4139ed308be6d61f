/** Maps a program's imports to the folders where it and its dependencies really are. */
import path from 'node:path';
import { listCandidates } from '../../../util/find-file.ts';
import { locateImport, type LabLocation } from './locate-import.ts';
import { findOwner, type ProgramFolder, type ProvidedFiles } from './program-folder.ts';

/** Returns the given file that `name`, a path within the lab's folder, refers to. */
export const findGivenName = (name: string, given?: ProvidedFiles): string | undefined =>
  listCandidates(name).find((file) => given?.files.includes(file));

/**
 * Locates `#labN`. Editors also offer a lab's own alias, for the names that its `index.ts`
 * re-exports. That means `types.ts`, since `index.ts` would be a circular import.
 */
function locateAlias(
  specifier: string,
  owner: ProgramFolder,
  programs: readonly ProgramFolder[],
): LabLocation | undefined {
  const program = [owner, ...programs.slice(1)].find(
    ({ given }) => given && specifier === `#${given.folder.split('-')[0]}`,
  );
  const name = program === owner ? 'types.ts' : 'index.ts';
  return program?.given && { folder: program.given.folder, name, isInPackage: false };
}

/**
 * Returns the absolute path that an import names, which may lack its extension. This doesn't decide
 * whether the import is allowed.
 * @param from the importing file's folder
 * @returns undefined if it names no file of a lab, as with a package or `#harness`
 */
export function resolveImport(
  specifier: string,
  from: string,
  programs: readonly ProgramFolder[],
): string | undefined {
  const onDisk = specifier.startsWith('.') ? path.resolve(from, specifier) : undefined;
  const owner = findOwner(from, programs);
  // The course's own programs are never moved.
  if (!owner?.given || owner.root !== owner.givenFolder) return onDisk;
  const inLabs = path.join(owner.given.folder, path.relative(owner.root, from));
  const location = locateAlias(specifier, owner, programs) ?? locateImport(specifier, inLabs);
  const program = location && programs.find(({ given }) => given?.folder === location.folder);
  if (!location || !program) return onDisk;
  if (program === owner && !location.isInPackage) return path.join(owner.root, location.name);
  const name = findGivenName(location.name, program.given);
  return name === undefined ? onDisk : path.join(program.givenFolder, name);
}
