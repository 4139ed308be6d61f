/** Finds and reports a student's changes to the given files, which grading ignores. */
import path from 'node:path';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { displayPath, WORKSPACE } from '../../../course/paths.ts';
import type { ProgramFolder } from './program-folder.ts';
import { isOriginalText, readGivenFile } from '../../../course/skeletons.ts';
import type { SourceFiles } from '../../../util/source-files.ts';

export const RESTORE_COMMAND = 'npm run reset -- --given';

/** Whether `folder` is a lab that the student works in, rather than a submission. */
const isWorkingFolder = (folder: string): boolean =>
  path.dirname(folder) === path.join(WORKSPACE, 'labs');

/** @param original a path in `labs/` */
function isChanged(file: string, original: string, files: SourceFiles): boolean {
  // A submission may leave out the given files.
  if (!files.findKind(file)) return isWorkingFolder(path.dirname(file));
  const { text = '' } = files.read(file);
  return normalizeLineEnds(text) !== readGivenFile(original) && !isOriginalText(original, text);
}

/** Lists the given files that were changed in a student's programs, relative to the first one. */
export const listReplacedFiles = (
  programs: readonly ProgramFolder[],
  files: SourceFiles,
): string[] =>
  programs
    .filter(({ root, givenFolder }) => root === givenFolder)
    .flatMap(({ root, given }) =>
      (given?.files ?? [])
        .filter((name) => isChanged(path.join(root, name), `labs/${given?.folder}/${name}`, files))
        .map((name) => path.relative(programs[0]?.givenFolder ?? '', path.join(root, name))),
    )
    .map(toPosixPath);

/** @param entry the program's `index.ts`. Pass it to add how to restore a file in `labs/`. */
export function describeReplacedFiles(files: readonly string[], entry?: string): string[] {
  if (files.length === 0) return [];
  const verb = files.length === 1 ? 'is a given file, and has' : 'are given files, and have';
  const originals = files.length === 1 ? 'the original' : 'the originals';
  const canRestore = entry !== undefined && isWorkingFolder(path.dirname(entry));
  const advice = canRestore
    ? ` Move them to a file of your own, then restore ${originals}: ${RESTORE_COMMAND}`
    : '';
  return [
    `${files.join(', ')} ${verb} been changed. Grading uses ${originals}, so code that depends ` +
      `on the changes won't work.${advice}`,
  ];
}

const MISSING_EXPORT = /^No matching export in "(.+)" for import "(.+)"$/;

/**
 * Rewords esbuild's error if a given file lacks an export. The message can't be sure that the
 * student added the export, because the changed file may not have been submitted.
 */
export function explainMissingExport(text: string, programs: readonly ProgramFolder[]): string {
  const [, file, name] = MISSING_EXPORT.exec(text) ?? [];
  if (file === undefined) return text;
  const base = path.basename(file);
  const { given } =
    programs.find(({ givenFolder }) => displayPath(path.join(givenFolder, base)) === file) ?? {};
  if (!given?.files.includes(base)) return text;
  return (
    `${given.folder}/${base} is a given file, and the original doesn't export "${name}". Grading ` +
    `ignores changes to given files, so if you added "${name}", move it to a file of your own.`
  );
}
