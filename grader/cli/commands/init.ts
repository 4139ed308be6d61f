import fs from 'node:fs';
import path from 'node:path';
import { quoteForShell } from '../../util/quote-for-shell.ts';
import { UsageError } from '../../util/usage-error.ts';
import {
  formatCommand,
  formatFlags,
  IF_SCRIPTS_ARE_DISABLED,
} from '../../course/format-command.ts';
import { ROOT } from '../../course/paths.ts';
import { findCurrentLab } from '../../practice/saved/grade-reports.ts';
import { describeWriteError } from '../../util/write-errors.ts';
import { loadSuite, type CustomSuite } from '../../suites/load-suite.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { didYouMean } from '../args/did-you-mean.ts';
import { resolveOutputPath, resolveTypedPath } from '../args/typed-path.ts';
import { describePackedSuite, nameSuite } from '../workspace/pack-suite.ts';
import {
  planWorkspace,
  recordChoices,
  type WorkspaceChoices,
  type WorkspaceReport,
} from '../workspace/plan-workspace.ts';
import { describeChangedChoice, listChangedChoices } from '../workspace/changed-choices.ts';
import { parseChoices, RECORD_FILE } from '../workspace/record.ts';
import { formatSuiteCommand } from '../workspace/suite-command.ts';
import type { CommandLine } from '../declarations/index.ts';
import { listWrittenNames } from '../../util/list-folder.mjs';
import { finishWorkspace, isUnfinished, writeWorkspace } from '../workspace/write-workspace.ts';
import { assertFallbacks } from '../../class/grading/assert-fallbacks.ts';
import { precheck } from '../../suites/precheck.ts';
import { isInScratchFolder } from './update/prepare-update.ts';
import { Repository } from './update/repository.ts';

/** @throws UsageError */
function chooseLabs(typed: readonly string[]): Lab[] {
  const ids = LABS.map(({ id }) => id);
  // PowerShell can turn the commas into spaces.
  const names = typed.flatMap((list) =>
    list
      .trim()
      .toLowerCase()
      .split(/[\s,]+/),
  );
  const unknown = names.find((name) => !ids.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `There is no lab "${unknown}".${didYouMean(unknown, ids)} --labs takes one or more of ` +
        `${ids.join(',')}.`,
    );
  return LABS.filter(({ id }) => names.includes(id));
}

/** @throws UsageError */
async function loadSuites(typed: readonly string[], labs: readonly Lab[]): Promise<CustomSuite[]> {
  const suites: CustomSuite[] = [];
  for (const folder of typed) {
    const suite = await loadSuite(resolveTypedPath(folder), LABS);
    if (!labs.some(({ id }) => id === suite.lab.id))
      throw new UsageError(`The suite ${folder} is for ${suite.lab.id}, which --labs leaves out.`);
    if (suites.some((other) => nameSuite(other) === nameSuite(suite)))
      throw new UsageError(`Two suites have the name ${nameSuite(suite)}. Rename one folder.`);
    suites.push(suite);
  }
  return suites;
}

/** A folder that has only `.git` or leftovers from an interrupted `init` counts as empty. */
const isHarmless = (name: string): boolean => name === '.git' || isUnfinished(name);

/** @throws UsageError */
function assertFreeFolder(folder: string, typed: string): void {
  const [misread] = /[?#%]/.exec(folder) ?? [];
  if (misread)
    throw new UsageError(
      `Open tests cannot run in a folder with "${misread}" in its path: ${folder}\nChoose a ` +
        'different folder.',
    );
  if (/^(grader|labs|solutions|notes|docs)([\\/]|$)/.test(path.relative(ROOT, folder)))
    throw new UsageError(`${typed} is inside the course. Choose a folder outside it.`);
  if (!fs.existsSync(folder)) return;
  if (!fs.statSync(folder).isDirectory())
    throw new UsageError(`${typed} is a file. Specify a folder.`);
  if (fs.existsSync(path.join(folder, RECORD_FILE)))
    throw new UsageError(
      `${typed} is already a workspace, so nothing was changed. Use the update command.\n` +
        `To release a lab or an edit, run init with a new folder, such as ../next, and then:\n` +
        `  ${formatCommand('update ../next', `--into ${quoteForShell(typed)}`)}`,
    );
  if (!listWrittenNames(folder).every(isHarmless))
    throw new UsageError(`${typed} is not empty. Choose a new or empty folder.`);
}

/** If the folder is an emptied handout, git still has its options. @throws UsageError */
function assertSameChoices(folder: string, typed: string, choices: WorkspaceChoices): void {
  const committed = Repository.find(folder)?.tryRun(['show', `HEAD:${RECORD_FILE}`]);
  const before = parseChoices(committed ?? '');
  const changes = before ? listChangedChoices(before, recordChoices(choices)) : [];
  if (changes.length === 0) return;
  throw new UsageError(
    [
      `The last commit in ${typed} is a handout with other options, so nothing was written.`,
      ...changes.map(describeChangedChoice),
      'To change its options, restore its files, and release with ' +
        `${formatCommand('update', '--into')}.`,
    ].join('\n'),
  );
}

/** @throws UsageError */
function tryWriting<T>(typed: string, write: () => T): T {
  try {
    return write();
  } catch (error) {
    throw new UsageError(`${typed} cannot be written: ${describeWriteError(error)}.`);
  }
}

function describeProtection({ suites, hasSolutions }: WorkspaceChoices): string[] {
  if (hasSolutions && suites.length === 0) return [];
  return [
    '',
    ...(hasSolutions
      ? []
      : ['The workspace has no solution source code, and therefore no debriefs or puzzles.']),
    ...suites
      .map((suite) => describePackedSuite(suite, suites))
      .map((suite) => `Students run your suite with: ${formatSuiteCommand(suite)}`),
    'To hand it out or update an earlier handout, see docs/instructors/customizing.md.',
    'Packed code prevents spoilers, but a student can run it and study it.',
    'Only a suite that you do not hand out is secret.',
  ];
}

/** `npm run init DIR` creates a student's workspace or an instructor's handout. */
export async function initCommand({ words, flags }: CommandLine<'init'>): Promise<number> {
  const [typed, ...others] = words;
  if (!typed || others.length > 0)
    throw new UsageError(
      `Specify one new folder: ${formatCommand('init ../my-labs')}. ` +
        `To choose labs, add: ${formatFlags('--labs lab1,lab3')}`,
    );
  const folder = resolveOutputPath(typed);
  if (tryWriting(typed, () => finishWorkspace(folder))) {
    console.log(`Finished an interrupted init. ${typed} is a workspace with that run's options.`);
    return 0;
  }
  assertFreeFolder(folder, typed);
  const chosen = flags.labs && chooseLabs(flags.labs);
  const labs = chosen ?? LABS;
  const choices = {
    ...(chosen && { labs: chosen }),
    suites: await loadSuites(flags.suites ?? [], labs),
    hasSolutions: !flags['no-solutions'],
  };
  assertSameChoices(folder, typed, choices);
  // A student's `update` runs this command too, and an instructor's mistake must not make it fail.
  if (!isInScratchFolder(folder)) {
    for (const lab of labs) assertFallbacks(lab);
    for (const line of await precheck([...labs, ...choices.suites])) console.log(line);
  }
  let report: WorkspaceReport = { included: [], warnings: [] };
  const files = await planWorkspace(choices, (lines) => (report = lines));
  tryWriting(typed, () => writeWorkspace(folder, files));
  const current = findCurrentLab(labs);
  const lines = [
    `${typed} is a workspace with ${labs.map(({ id }) => id).join(', ')}: ${files.size} files.`,
    'It has its own copy of the course. To get started, run:',
    '',
    `  cd ${quoteForShell(typed)}`,
    `  npm start${current ? ` ${current.id}` : ''}`,
    '',
    IF_SCRIPTS_ARE_DISABLED,
    ...describeProtection(choices),
    ...(report.included.length > 0 ? ['', ...report.included] : []),
  ];
  console.log(lines.join('\n'));
  for (const line of report.warnings) console.error(line);
  return 0;
}
