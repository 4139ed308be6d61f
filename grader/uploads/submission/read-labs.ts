/** Reads the labs in a submission. Shared by `--entry`, `npm run class` and the autograder. */
import { listOriginalTexts } from '../../course/skeletons.ts';
import {
  listLabFiles,
  listDependencyLabs,
} from '../../engine/parent/submission/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { chooseFiles, type ChosenFiles, type LabFiles } from './choose-files.ts';
import { findOriginalName } from './copy-names.ts';
import {
  findLabFolders,
  isDebrief,
  type LabFolder,
  type SearchOptions,
  type SearchResult,
} from './find-lab-folders.ts';
import { describeProblem, quote, type Item } from './items.ts';
import { MAX_LAB_FOLDERS } from './limits.ts';
import { OverBudgetError, type UploadBudget } from './upload-budget.ts';

/** One lab of a submission: either its files, or the reason why it was rejected. */
export type SubmittedLab = {
  readonly files?: LabFiles;
  readonly refused?: string;
  /** Where the lab's files were found in the download. */
  readonly paths: readonly string[];
  readonly remarks: readonly string[];
  /** Whether all the files are unedited starter code. */
  readonly isUntouched: boolean;
};

export type SubmittedLabs = {
  readonly labs: Readonly<Record<string, SubmittedLab>>;
  readonly problems: SearchResult['problems'];
};

type Program = LabFolder & ChosenFiles & { readonly refused?: string };

export const isElective = (lab: string): boolean =>
  LABS.some(({ id, elective }) => id === lab && elective);

/** Drops comments and punctuation, so that neither notes nor reformatting count as work. */
const toWords = (text: string): string => text.replaceAll(/\/\/.*|\/\*[^]*?(?:\*\/|$)|\W/g, '');

const skeletons = new Map<string, readonly string[]>();

function isSkeleton(lab: Lab, name: string, text: string): boolean {
  const file = `labs/${lab.folder}/${name}`;
  if (!listLabFiles(lab).written.includes(name)) return false;
  if (!skeletons.has(file)) skeletons.set(file, listOriginalTexts(file).map(toWords));
  return skeletons.get(file)?.includes(toWords(text)) === true;
}

const isUntouched = ({ lab, files, refused }: Program): boolean =>
  refused === undefined &&
  Object.entries(files).every(([name, text]) => isSkeleton(lab, name, text));

/**
 * Warns that a submission may be the reference solution. It isn't rejected, because instructors
 * submit the solution to test their platform setup.
 */
const describeDebrief = ({ path }: Item): string =>
  `The code is next to ${quote(path)}, so it may be the course's reference solution.`;

async function readProgram(folder: LabFolder, budget: UploadBudget): Promise<Program> {
  try {
    const chosen = await chooseFiles(folder.lab, folder.items, budget);
    const remarks = [
      ...folder.items.filter(isDebrief).slice(0, 1).map(describeDebrief),
      ...chosen.remarks,
    ];
    return { ...folder, ...chosen, remarks };
  } catch (error) {
    if (error instanceof OverBudgetError) throw error;
    return { ...folder, files: {}, remarks: [], refused: describeProblem(error, folder) };
  }
}

/**
 * Merges a lab's files from several folders into one program. Leaves the folders separate if a
 * required file appears twice, if they come from different archives, or if one of them has the
 * lab's standard name.
 */
function joinScattered(folders: readonly LabFolder[]): readonly LabFolder[] {
  const [first] = folders;
  if (!first || folders.some((one) => one.isNamed || one.archive !== first.archive)) return folders;
  const items = folders.flatMap((one) => one.items);
  const { written } = listLabFiles(first.lab);
  const names = items.map(({ name }) => findOriginalName(name)).filter((n) => written.includes(n));
  return new Set(names).size === names.length ? [{ ...first, items }] : folders;
}

const keepBest = <T>(all: readonly T[], rate: (one: T) => number): T[] => {
  const best = all.reduce((most, one) => Math.max(most, rate(one)), -Infinity);
  return all.filter((one) => rate(one) === best);
};

/** Ranks the folders in one upload: the lab's standard folder name wins, then the shallowest. */
const rankLocation = ({ isNamed, depth }: Program): number => (isNamed ? 0 : -100) - depth;

/** Returns the best candidates, preferring edited code to starter code, then the newest upload. */
function findBestCandidates(programs: readonly Program[]): Program[] {
  const written = keepBest(programs, (one) => Number(!isUntouched(one)));
  const uploads = [...new Set(written.map(({ archive }) => archive))].flatMap((archive) =>
    keepBest(
      written.filter((one) => one.archive === archive),
      rankLocation,
    ),
  );
  if (new Set(uploads.map(({ archive }) => archive)).size === 1) return uploads;
  const findTime = ({ archive, items }: Program): number =>
    archive?.modified ?? items.reduce((latest, { modified }) => Math.max(latest, modified), 0);
  return keepBest(uploads, findTime);
}

const isSame = (a: Program, b: Program): boolean =>
  a.refused === b.refused && JSON.stringify(a.files) === JSON.stringify(b.files);

/**
 * Formats a program's location as the path of its first file. The folder's path would be empty for
 * a program at the submission's root.
 */
const showProgram = ({ items, path }: Program): string => quote(items[0]?.path ?? path);

function chooseProgram(programs: readonly Program[]): SubmittedLab[] {
  const [chosen, ...tied] = findBestCandidates(programs);
  if (!chosen) return [];
  const rival = tied.find((one) => !isSame(one, chosen));
  const refused = rival
    ? `It has two programs, ${showProgram(chosen)} and ${showProgram(rival)}, and nothing ` +
      'says which one counts.'
    : chosen.refused;
  if (refused !== undefined) {
    const paths = [chosen, ...tied].flatMap(({ items }) => items.map(({ path }) => path));
    return [{ refused, paths, remarks: [], isUntouched: false }];
  }
  const others = programs.filter((one) => !isSame(one, chosen)).map(showProgram);
  const passedOver =
    others.length === 0
      ? []
      : [`Graded the code in ${showProgram(chosen)}, not in ${others.join(' or ')}.`];
  const { files, items, remarks } = chosen;
  const paths = items.map(({ path }) => path);
  return [{ files, paths, remarks: [...passedOver, ...remarks], isUntouched: isUntouched(chosen) }];
}

/** Rejects labs that depend on a rejected lab, rather than substituting the reference solution. */
function rejectDependents(labs: Record<string, SubmittedLab>): void {
  for (const lab of LABS) {
    const own = labs[lab.id];
    const lower = listDependencyLabs(lab).find(({ id }) => labs[id]?.refused !== undefined);
    if (!own?.files || !lower) continue;
    const refused = `It runs on ${lower.id}, which is refused: ${labs[lower.id]?.refused}`;
    labs[lab.id] = { refused, paths: own.paths, remarks: [], isUntouched: false };
  }
}

/** Treats a folder's contents as a submission, and any other item as a single-file submission. */
export const asSubmission = (
  item: Item,
  budget: UploadBudget,
): Parameters<typeof findLabFolders>[0] =>
  item.kind === 'folder'
    ? { ...item, items: budget.list(item) }
    : { ...item, name: '', items: [item] };

/** Reads the requested labs and their dependencies from a submission. @throws OverBudgetError */
export async function readLabs(
  top: Parameters<typeof findLabFolders>[0],
  options: SearchOptions & { readonly usesReferenceBase?: boolean },
): Promise<SubmittedLabs> {
  const { folders, problems } = await findLabFolders(top, options);
  const needed = new Set(options.labsToGrade.flatMap((lab) => [lab, ...listDependencyLabs(lab)]));
  const labs: Record<string, SubmittedLab> = {};
  for (const lab of needed) {
    const programs: Program[] = [];
    // Compare IDs, because a suite has its own copy of the lab object.
    const own = folders.filter((one) => one.lab.id === lab.id);
    if (own.length > MAX_LAB_FOLDERS) {
      const refused = `It has files of ${lab.id} in more than ${MAX_LAB_FOLDERS} folders.`;
      labs[lab.id] = { refused, paths: [], remarks: [], isUntouched: false };
      continue;
    }
    for (const folder of joinScattered(own))
      programs.push(await readProgram(folder, options.budget));
    for (const chosen of chooseProgram(programs)) labs[lab.id] = chosen;
  }
  if (!options.usesReferenceBase) rejectDependents(labs);
  return { labs, problems };
}

/** Returns the files of each lab that wasn't rejected, by lab ID. */
export const listPrograms = ({ labs }: SubmittedLabs): Record<string, LabFiles> =>
  Object.fromEntries(
    Object.entries(labs).flatMap(([id, { files }]) => (files ? [[id, files]] : [])),
  );

/** Explains why none of the requested labs was found in a submission. */
export function explainNoLab({ problems }: SubmittedLabs, labsToGrade: readonly Lab[]): string {
  if (problems.length > 0)
    return problems
      .map(({ text }) => text)
      .slice(0, 3)
      .join(' ');
  const [lab, other] = labsToGrade;
  if (!lab || other) return `No lab files found, such as labs/${LABS[0]?.folder}/client.ts.`;
  return `No ${lab.id} files found. Expected any of ${listLabFiles(lab).written.join(', ')}.`;
}
