/** Selects the files in a bundle that reports may show: only those that the student wrote. */
import path from 'node:path';
import type { EncodedSourceMap } from '@jridgewell/trace-mapping';
import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { isInside } from '../../../util/find-file.ts';
import { findProgramFolder, isCourseFile, type LabProgram } from '../bundle/program-folder.ts';
import { toShownFile } from '../bundle/stack-mapper.ts';
import { displayPath, PUZZLES_FOLDER, WORKSPACE } from '../../../course/paths.ts';
import type { StudentSource } from '../../protocol/recording.ts';
import type { SourceFiles } from '../../../util/source-files.ts';

/** A puzzle (a find-the-bug exercise) hides the solutions to later parts in its `rest` folder. */
const isHiddenByPuzzle = (file: string): boolean =>
  isInside(file, PUZZLES_FOLDER) && path.basename(path.dirname(file)) === 'rest';

const MAX_LINE_LENGTH = 200;

const tidyLine = (line: string): string =>
  line.slice(0, MAX_LINE_LENGTH).replaceAll('\t', '  ') +
  (line.length > MAX_LINE_LENGTH ? '…' : '');

/** @param programs the graded program, followed by the labs it depends on */
export function readStudentSource(
  { map, shims }: SubmissionBundle,
  programs: readonly LabProgram[],
  sourceFiles: SourceFiles,
): StudentSource {
  const folders = programs
    .filter(({ entry }) => !isCourseFile(entry))
    .map((program) => findProgramFolder(program, sourceFiles));
  const givenFiles = folders.flatMap(({ root, given: { files = [] } = {} }) =>
    files.map((file) => path.join(root, file)),
  );
  // `shims` is set only with `--like-node`. In that mode, all other files count as student code.
  const isShown = (file: string): boolean =>
    (shims
      ? !shims.includes(displayPath(file))
      : folders.some(({ root }) => isInside(file, root))) &&
    !givenFiles.includes(file) &&
    !isCourseFile(file) &&
    !isHiddenByPuzzle(file);
  const { sources, sourcesContent, mappings } = JSON.parse(map) as EncodedSourceMap;
  const files = sources.map((source, i) => {
    const shownPath = toShownFile(source ?? '');
    const file = path.resolve(WORKSPACE, shownPath);
    const text = isShown(file) ? (sourcesContent?.[i] ?? sourceFiles.read(file).text) : undefined;
    const lines = text?.split(/\r\n|[\n\r\u2028\u2029]/).map(tidyLine);
    const isInDependency = !shims && !isInside(file, folders[0]?.root ?? '');
    return lines ? { file: shownPath, lines, ...(isInDependency && { isInDependency }) } : null;
  });
  return { mappings, files };
}
