/** Locates a student's mistakes in a play (demo) or in the worked example, which they can edit. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BuildFailure } from 'esbuild';
import { addSource, type SourceError } from '../../../util/source-error.ts';
import { AS_SCRIPT, listSourceErrors } from '../../../engine/parent/bundle/bundle-submission.ts';
import { isInside } from '../../../util/find-file.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import { runBundler } from '../../../engine/parent/bundle/run-bundler.ts';
import { displayPath, labFolder } from '../../../course/paths.ts';
import type { Lab } from '../../../labs/index.ts';

/** Matches `at call (/labs/a.ts:12:5)` and `at /labs/a.ts:12:5`. A path may have parentheses. */
const FRAME = /^\s*at (?:async )?(?:[^(]* \((.*):(\d+):(\d+)\)|(.*):(\d+):(\d+))$/;

/** Returns the innermost frame of a stack trace that is in the lab's folder, if there is one. */
export function locateThrow(lab: Lab, message: string, stack = ''): SourceError[] {
  for (const frame of stack.split('\n')) {
    const [name = '', line, column] = FRAME.exec(frame)?.slice(1).filter(Boolean) ?? [];
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    if (!path.isAbsolute(file) || !isInside(file, labFolder(lab))) continue;
    const error = { file: displayPath(file), line: Number(line), column: Number(column), message };
    return [addSource(error, readPlainFile(file).text?.split(/\r?\n/) ?? [])];
  }
  return [];
}

/** Builds a lab's plays to find their syntax errors. The module loader gives us only a message. */
export const findSyntaxErrors = (lab: Lab): Promise<SourceError[]> =>
  runBundler(() => ({
    ...AS_SCRIPT,
    entryPoints: [path.join(labFolder(lab), 'play.ts')],
    external: ['#*', 'node:*'],
    packages: 'external',
  })).then(
    () => [],
    ({ errors = [] }: Partial<BuildFailure>) => listSourceErrors(errors),
  );
