/** Searches a submission for folders that hold a lab, at any depth, and also in archives. */
import { decodeSource } from '../../engine/loader/plain-file.ts';
import { listLabFiles } from '../../engine/programs/dependency-labs.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { isArchive, openArchive } from './archives.ts';
import { findOriginalName } from './copy-names.ts';
import { describeProblem, isClutter, quote, RefusedError, type Item } from './items.ts';
import { MAX_ARCHIVES, MAX_FILE_BYTES } from './limits.ts';
import { OverBudgetError, type UploadBudget } from './upload-budget.ts';

/** A folder, or the top of an archive, with files of a lab. */
export type LabFolder = {
  readonly lab: Lab;
  readonly path: string;
  readonly items: readonly Item[];
  /** The outermost archive that it is in. */
  readonly archive: Item | undefined;
  /** It has the name that the course gives to the lab's folder. */
  readonly isNamed: boolean;
  /** How many folders are around it, within its archive. `labs/` does not count. */
  readonly depth: number;
};

export type SearchOptions = {
  /** The labs that will be graded. They decide if the names of the files fit several. */
  readonly labsToGrade: readonly Lab[];
  readonly budget: UploadBudget;
  /** What the instructor wants to be left out. */
  readonly isIgnored?: (item: Item) => boolean;
};

export type SearchResult = {
  readonly folders: readonly LabFolder[];
  /** What could not be searched, and why. */
  readonly problems: readonly { readonly path: string; readonly text: string }[];
};

type Place = Pick<LabFolder, 'path' | 'archive' | 'depth'> & {
  readonly name: string;
  /** It is in the folder of this lab, so its files are not those of another. */
  readonly within?: Lab | undefined;
};

const WRITTEN = new Map(LABS.map((lab) => [lab, listLabFiles(lab).written]));

const ALL_WRITTEN = new Set([...WRITTEN.values()].flat());

/** Most folders have no file of any lab, and are then looked through only once. */
const listLabsFiles = (items: readonly Item[]): Item[] =>
  items.filter(({ name, kind }) => kind !== 'folder' && ALL_WRITTEN.has(findOriginalName(name)));

const listOwnFiles = (lab: Lab, items: readonly Item[]): Item[] =>
  items.filter(
    ({ name, kind }) => kind !== 'folder' && WRITTEN.get(lab)?.includes(findOriginalName(name)),
  );

const NAMED = new Map(LABS.map((lab) => [lab.folder, lab]));

const findNamedLab = (name: string): Lab | undefined => NAMED.get(name.toLowerCase());

/** Whether these are the files of a lab, or the top of a clone. */
export const looksLikeWork = (items: readonly Item[]): boolean =>
  items.some(({ name }) => name === 'labs' || findNamedLab(name)) ||
  listLabsFiles(items).length > 0;

/** The lab that has most of these names. @throws RefusedError if they do not tell */
function guessLab(items: readonly Item[], labsToGrade: readonly Lab[]): Lab | undefined {
  const counts = LABS.map((lab) => listOwnFiles(lab, items).length);
  const best = LABS.filter((_, i) => counts[i] === Math.max(1, ...counts));
  const isWanted = (one: Lab): boolean => labsToGrade.some(({ id }) => id === one.id);
  const asked = best.length > 1 ? best.filter(isWanted) : best;
  const [lab, other] = asked.length > 1 ? asked.filter(({ elective }) => !elective) : asked;
  if (!best[0] || (lab && !other)) return lab;
  const names = listOwnFiles(best[0], items)
    .slice(0, 10)
    .map(({ name }) => quote(name));
  throw new RefusedError(
    `Can't tell which lab this is: it has ${names.join(', ')}, but no folder like ` +
      `labs/${best[0].folder}.`,
  );
}

async function hasFunction(item: Item, name: string, budget: UploadBudget): Promise<boolean> {
  if (item.kind !== 'file' || item.size > MAX_FILE_BYTES) return false;
  return new RegExp(`\\b${name}\\b`).test(decodeSource(await budget.read(item)));
}

/**
 * The lab of files that are in no folder of a lab. A `consensus.ts` may belong to somebody's Raft,
 * and a `raft.ts` to their store of Lab 7: there, the text decides, and not the number of names.
 */
async function identifyLab(
  items: readonly Item[],
  { labsToGrade, budget }: SearchOptions,
): Promise<Lab | undefined> {
  const strangers = new Set<Item>();
  for (const lab of LABS)
    for (const item of listOwnFiles(lab, items)) {
      const name = lab.identifyingFunctions[findOriginalName(item.name)];
      if (name === undefined) continue;
      const isWanted = labsToGrade.some(({ id }) => id === lab.id);
      if (isWanted && labsToGrade.length === 1) return lab;
      if (!(await hasFunction(item, name, budget))) strangers.add(item);
      else if (isWanted) return lab;
    }
  const telling = items.filter((item) => !strangers.has(item));
  return guessLab(telling, labsToGrade);
}

/** Each solution of the course has this file, and no lab has it. */
export const isDebrief = ({ name }: Item): boolean => name === 'DEBRIEF.md';

/** Students may also call the folder of their own work `solutions`. */
const isOurSolutions = ({ name, list }: Item): boolean =>
  name === 'solutions' &&
  list().some(
    (one) => one.kind === 'folder' && findNamedLab(one.name) && one.list().some(isDebrief),
  );

/** A clone or a workspace has programs of the course, which nobody hands in. */
function isOfCourse({ name, kind, list }: Item, beside: readonly Item[]): boolean {
  if (kind !== 'folder') return false;
  if (name === 'harness') return true;
  // A play can have the name of a file of the assignment.
  if (name === 'plays') return looksLikeWork(beside);
  if (name === 'grader') return list().some((one) => one.name === 'labs');
  const isInClone = (): boolean => beside.some((one) => ['labs', 'grader'].includes(one.name));
  return (name === 'solutions' || name === 'notes') && isInClone();
}

/** Nobody reads more sentences about one submission. */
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
          else if (!isOfCourse(item, items))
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
 * @param top what one student has handed in, and the folder in which that lies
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
