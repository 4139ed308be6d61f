import path from 'node:path';
import { readTarget } from '../args/targets.ts';
import { packageFolder, ROOT, WORKSPACE } from '../../engine/paths.ts';
import {
  listModifiedGivenFiles,
  listModifiedHarnessFiles,
  RESTORE_COMMAND,
} from '../../engine/programs/provided-files.ts';
import { LABS } from '../../labs/index.ts';
import { nameTestedProgram } from '../../labs/tested-program.ts';
import { findTypedEntry } from '../args/typed-entry.ts';
import { runNodeScript, canonicalizePath } from '../terminal/run-node-script.ts';
import type { CommandLine } from './declarations/index.ts';

const VITEST = path.join(packageFolder('vitest'), 'vitest.mjs');
const TESTED_PROGRAM_CONFIG = path.join(ROOT, 'grader/tools/vitest/tested-program.config.ts');

/**
 * `npm run open lab1 [-- --ui]` runs a lab's open tests and any that the student added. For a part
 * (`lab1b`), it runs only the course's tests.
 */
export async function openCommand({ words, flags }: CommandLine<'open'>): Promise<number> {
  const { lab, part } = readTarget('open', words);
  const typed = await findTypedEntry(lab, flags);
  const entry = typed && path.join(canonicalizePath(path.dirname(typed)), path.basename(typed));
  const options = [
    ...(entry ? [`--config=${canonicalizePath(TESTED_PROGRAM_CONFIG)}`] : []),
    // Without `--watch`, the UI exits after the tests if stdin isn't a terminal.
    ...(flags.ui ? ['--ui', '--watch', '--open=false'] : ['run', '--reporter=verbose']),
    `labs/${lab.folder}/${part ? `${part.id.toLowerCase()}-` : ''}`,
  ];
  return runNodeScript(VITEST, options, entry ? nameTestedProgram({ lab, entry }) : {});
}

/** Every project in vitest.config.ts except the student's open tests. */
export const COURSE_TESTS = '--project=!labs';

const HAS_SNAPSHOT = /\b(toMatch\w*Snapshot|readRecorded)\(/;

/** Regenerates the snapshots of all tiers, and the program output that pages quote. */
async function updateSnapshots(): Promise<number> {
  const tree = (await import('../../tools/check/tree.ts')).readTree(ROOT);
  const tests = tree.files
    .filter((file) => /^grader\/.*[.-]tests?\.ts$/.test(file) && HAS_SNAPSHOT.test(tree.read(file)))
    .map((file) => file.replace('shared-tests.ts', ''));
  const check = (...args: string[]): Promise<number> =>
    runNodeScript(path.join(ROOT, 'grader/start.mjs'), ['check', ...args]);
  // Stop if the skeletons were edited. The docs quote them, and would pick up a student's work.
  if ((await check('originals')) !== 0) {
    console.error('Nothing was updated.');
    return 1;
  }
  return Math.max(
    await check('snippets', 'figures', 'mutants', 'story-api', 'commands', '--fix'),
    await runNodeScript(VITEST, ['run', COURSE_TESTS, ...tests, '--update']),
  );
}

/**
 * `npm test` runs the quick tier of the course's tests. Arguments select files from any tier by
 * path, and `all` selects every file. In a workspace, it runs the open tests and the student's own.
 */
export async function testCommand({ words: args }: CommandLine<'test'>): Promise<number> {
  const options = args.filter((arg) => arg !== 'all');
  if (WORKSPACE !== ROOT) return runNodeScript(VITEST, ['run', ...options]);
  if (args[0] === 'windows')
    return (await import('../../tools/windows/test-on-windows.ts')).testOnWindows(args.slice(1));
  if (args.length === 1 && ['--update', '-u'].includes(args[0] ?? '')) return updateSnapshots();
  const hasProject = args.some((arg) => arg.startsWith('--project'));
  const isQuick = !hasProject && args.every((arg) => arg.startsWith('-'));
  const project = hasProject ? [] : [isQuick ? '--project=quick' : COURSE_TESTS];
  const code = await runNodeScript(VITEST, ['run', ...project, ...options]);
  if (isQuick)
    console.log(
      'These quick tests check the course itself; `npm test all` adds the slow ones.\n' +
        'To test your own code, run the open tests of your lab: npm run open lab1',
    );
  const edited = code === 0 ? [] : [...listModifiedGivenFiles(LABS), ...listModifiedHarnessFiles()];
  if (edited.length > 0)
    console.error(
      `The tests depend on given files that were edited: ${edited.join(', ')}.\n` +
        `To restore them: ${RESTORE_COMMAND}`,
    );
  return code;
}
