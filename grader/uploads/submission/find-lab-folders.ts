/** Recursively searches a submission, including nested archives, for folders that contain a lab. */
import { decodeSource } from '../../util/plain-file.ts';
import { listLabFiles } from '../../engine/parent/submission/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { isArchive, openArchive } from './archives.ts';
import { findOriginalName } from './copy-names.ts';
import { describeProblem, isClutter, quote, RefusedError, type Item } from './items.ts';
import { MAX_ARCHIVES, MAX_FILE_BYTES } from './limits.ts';
import { OverBudgetError, type UploadBudget } from './upload-budget.ts';

/** A folder or archive root that contains a lab's files. */
export type LabFolder = {
  readonly lab: Lab;
  readonly path: string;
  readonly items: readonly Item[];
  /** The outermost archive that contains the folder. */
  readonly archive: Item | undefined;
  /** Whether the folder has the lab's standard name, such as `lab1-rpc`. */
  readonly isNamed: boolean;
  /** The folder's nesting depth within its archive, not counting `labs/`. */
  readonly depth: number;
};

export type SearchOptions = {
  /** The labs being graded. They take priority if the file names match several labs. */
  readonly labsToGrade: readonly Lab[];
  readonly budget: UploadBudget;
  /** Whether the instructor has excluded an item. */
  readonly isIgnored?: (item: Item) => boolean;
};

export type SearchResult = {
  readonly folders: readonly LabFolder[];
  /** The paths that couldn't be searched, each with an error message. */
  readonly problems: readonly { readonly path: string; readonly text: string }[];
};

type Place = Pick<LabFolder, 'path' | 'archive' | 'depth'> & {
  readonly name: string;
  /** The lab whose folder is being searched. Files inside it can't belong to a different lab. */
  readonly within?: Lab | undefined;
};

const STUDENT_FILES = new Map(LABS.map((lab) => [lab, listLabFiles(lab).written]));

const ALL_STUDENT_FILES = new Set([...STUDENT_FILES.values()].flat());

/**
 * Returns the files whose names are used by any lab. Most folders have no such files, which lets us
 * skip the per-lab checks.
 */
const listLabsFiles = (items: readonly Item[]): Item[] =>
  items.filter(
    ({ name, kind }) => kind !== 'folder' && ALL_STUDENT_FILES.has(findOriginalName(name)),
  );

const listOwnFiles = (lab: Lab, items: readonly Item[]): Item[] =>
  items.filter(
    ({ name, kind }) =>
      kind !== 'folder' && STUDENT_FILES.get(lab)?.includes(findOriginalName(name)),
  );

const NAMED = new Map(LABS.map((lab) => [lab.folder, lab]));

const findNamedLab = (name: string): Lab | undefined => NAMED.get(name.toLowerCase());

/** Whether the items look like a lab's files or the root of a course clone. */
export const looksLikeWork = (items: readonly Item[]): boolean =>
  items.some(({ name }) => name === 'labs' || findNamedLab(name)) ||
  listLabsFiles(items).length > 0;

/** Returns the lab that matches the most file names. @throws RefusedError if it's ambiguous */
function guessLab(items: readonly Item[], labsToGrade: readonly Lab[]): Lab | undefined {
  const counts = LABS.map((lab) => listOwnFiles(lab, items).length);
  const most = Math.max(1, ...counts);
  const best = LABS.filter((_, i) => counts[i] === most);
  const [first] = best;
  if (!first) return undefined;

  // Break a tie in favor of the labs being graded, and then of those that aren't electives.
  let tied = best;
  if (tied.length > 1) tied = tied.filter((lab) => labsToGrade.some(({ id }) => id === lab.id));
  if (tied.length > 1) tied = tied.filter(({ elective }) => !elective);
  if (tied.length === 1) return tied[0];

  const names = listOwnFiles(first, items)
    .slice(0, 10)
    .map(({ name }) => quote(name));
  throw new RefusedError(
    `Can't tell which lab this is: it has ${names.join(', ')}, but no folder like ` +
      `labs/${first.folder}.`,
  );
}

async function hasFunction(item: Item, name: string, budget: UploadBudget): Promise<boolean> {
  if (item.kind !== 'file' || item.size > MAX_FILE_BYTES) return false;
  return new RegExp(`\\b${name}\\b`).test(decodeSource(await budget.read(item)));
}

/**
 * Identifies the lab for files outside a standard lab folder. File names can be misleading: a Raft
 * submission may have a `consensus.ts`, and a Lab 7 submission may have a `raft.ts`. For such a
 * name, we also check the file's contents, unless the name belongs to the only lab being graded.
 */
async function identifyLab(
  items: readonly Item[],
  { labsToGrade, budget }: SearchOptions,
): Promise<Lab | undefined> {
  const unrelated = new Set<Item>();
  for (const lab of LABS)
    for (const item of listOwnFiles(lab, items)) {
      const name = lab.identifyingFunctions[findOriginalName(item.name)];
      if (name === undefined) continue;
      const isWanted = labsToGrade.some(({ id }) => id === lab.id);
      if (isWanted && labsToGrade.length === 1) return lab;
      if (!(await hasFunction(item, name, budget))) unrelated.add(item);
      else if (isWanted) return lab;
    }
  const relevant = items.filter((item) => !unrelated.has(item));
  return guessLab(relevant, labsToGrade);
}

/** Detects `DEBRIEF.md`, which every reference solution has and the starter code doesn't. */
export const isDebrief = ({ name }: Item): boolean => name === 'DEBRIEF.md';

/** Detects the reference solutions. The name isn't enough: students may use `solutions` too. */
const isOurSolutions = ({ name, list }: Item): boolean =>
  name === 'solutions' &&
  list().some(
    (one) => one.kind === 'folder' && findNamedLab(one.name) && one.list().some(isDebrief),
  );

/** Whether a folder in a clone or workspace holds course code rather than the student's work. */
function isCourseFolder({ name, kind, list }: Item, siblings: readonly Item[]): boolean {
  if (kind !== 'folder') return false;
  if (name === 'harness') return true;
  // A play (interactive demo) can have the same file name as an assignment file.
  if (name === 'plays') return looksLikeWork(siblings);
  if (name === 'grader') return list().some((one) => one.name === 'labs');
  const isInClone = (): boolean => siblings.some((one) => ['labs', 'grader'].includes(one.name));
  return (name === 'solutions' || name === 'notes') && isInClone();
}

/** The maximum number of problems to report for one submission. */
const MAX_PROBLEMS = 100;

class Search implements SearchResult {
  readonly folders: LabFolder[] = [];
  readonly problems: { path: string; text: string }[] = [];
  /** The path of the course's solutions, if the submission has them. */
  solutions: string | undefined;
  readonly #options: SearchOptions;
  #archives = 0;

  constructor(options: SearchOptions) {
    this.#options = options;
  }

  async visit(all: readonly Item[], place: Place, level: number): Promise<void> {
    const { isIgnored } = this.#options;
    const items = all.filter((item) => !isClutter(item.name) && !isIgnored?.(item));
    const named = findNamedLab(place.name);
    const within = named ?? place.within;
    const ofLabs = listLabsFiles(items);
    if (ofLabs.length > 0)
      await this.#try(place, async () => {
        const lab = within ?? (await identifyLab(ofLabs, this.#options));
        if (lab && listOwnFiles(lab, ofLabs).length > 0)
          this.folders.push({ ...place, lab, items, isNamed: lab === named });
      });
    for (const item of items)
      if (item.kind !== 'file' || isArchive(item))
        await this.#try(item, async () => {
          if (item.kind === 'folder' && isOurSolutions(item)) this.solutions ??= item.path;
          else if (!isCourseFolder(item, items))
            await this.#enter(item, { ...place, within }, level + 1);
        });
  }

  async #enter(item: Item, outer: Place, level: number): Promise<void> {
    const { name, path, kind } = item;
    const { budget } = this.#options;
    if (kind === 'link' && (name === 'labs' || findNamedLab(name)))
      throw new RefusedError(`${quote(path)} is a link. Only plain files are graded.`);
    if (kind !== 'folder' && !isArchive(item)) return;
    budget.assertDepth(item, level);
    if (kind === 'folder') {
      const depth = outer.depth + (name === 'labs' ? 0 : 1);
      return this.visit(budget.list(item), { ...outer, name, path, depth }, level);
    }
    if (++this.#archives > MAX_ARCHIVES)
      throw new RefusedError(
        `${quote(path)} was not opened: the limit is ${MAX_ARCHIVES} archives.`,
      );
    const inside = { name: '', path, archive: outer.archive ?? item, depth: 0 };
    const items = await openArchive(item, budget);
    budget.spend('searched', items.length);
    return this.visit(items, inside, level);
  }

  async #try(place: Pick<Item, 'path'>, search: () => Promise<void>): Promise<void> {
    try {
      await search();
    } catch (error) {
      if (error instanceof OverBudgetError) throw error;
      if (this.problems.length < MAX_PROBLEMS)
        this.problems.push({ path: place.path, text: describeProblem(error, place) });
    }
  }
}

/**
 * @param top the name, path and contents of the submission's root folder
 * @throws OverBudgetError
 */
export async function findLabFolders(
  top: Pick<Item, 'name' | 'path'> & { readonly items: readonly Item[] },
  options: SearchOptions,
): Promise<SearchResult> {
  const search = new Search(options);
  await search.visit(
    top.items,
    { name: top.name, path: top.path, archive: undefined, depth: 0 },
    0,
  );
  const { folders, problems, solutions } = search;
  if (solutions === undefined || folders.length > 0) return { folders, problems };
  const text = `Found only the course's reference solutions, in ${quote(solutions)}.`;
  return { folders, problems: [...problems, { path: solutions, text }] };
}
