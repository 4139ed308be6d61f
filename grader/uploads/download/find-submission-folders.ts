/** Finds the folders in a class's download that contain the students' submissions. */
import { isArchive } from '../submission/archives.ts';
import { looksLikeWork } from '../submission/find-lab-folders.ts';
import { isClutter, quote, type Item } from '../submission/items.ts';
import { BYTES_PER_SHARED_BUDGET, MAX_SUBMISSIONS, SHARED_BUDGETS } from '../submission/limits.ts';
import { UploadBudget } from '../submission/upload-budget.ts';
import { isGradescopeList } from './gradescope-export.ts';
import { parsePlainName, parsePlatformName } from './platform-names.ts';

export type DownloadSearch = {
  /** Looks up the roster row that matches a name. Undefined if there is no roster. */
  readonly findRow: ((name: string) => number | undefined) | undefined;
  /** Lists the contents of a folder or archive. Returns an empty list if it can't be read. */
  readonly open: (item: Item, budget: UploadBudget) => Promise<readonly Item[]>;
  /** Whether to skip an item: one of the command's own files, or one the instructor excluded. */
  readonly isLeftOut: (item: Item) => boolean;
};

/** A folder of submissions, with its direct children. */
export type SubmissionFolder = {
  readonly name: string;
  readonly items: readonly Item[];
  /**
   * A work limit shared by everything in one archive. The archive may look like many submissions
   * but really be a single student's upload.
   */
  readonly shared?: UploadBudget | undefined;
  /** The items that exceeded their budget while being searched for nested submissions. */
  readonly spent?: ReadonlyMap<Item, UploadBudget>;
};

/** The maximum number of nested folders and archives that may enclose the submissions. */
const MAX_WRAPPERS = 8;

const canHoldFiles = (item: Item): boolean => item.kind === 'folder' || isArchive(item);

/**
 * Whether a course platform generated most of the item names. We require a majority because a few
 * names could match Canvas's format by chance.
 */
function hasPlatformNames(items: readonly Item[]): boolean {
  const others = items.filter(({ name }) => !/\.(html?|csv|xlsx?|txt|pdf)$/i.test(name));
  return others.filter(({ name }) => parsePlatformName(name)).length > others.length / 2;
}

const createSharedBudget = ({ path, size }: Item): UploadBudget =>
  new UploadBudget({
    owner: `It lies in ${quote(path)}, which`,
    times: SHARED_BUDGETS + Math.floor(size / BYTES_PER_SHARED_BUDGET),
  });

/** The state of the recursive search, including the budgets that its work is charged to. */
type SearchState = {
  readonly level: number;
  readonly enough: number;
  readonly budget: UploadBudget;
  readonly shared: UploadBudget | undefined;
};

class Finder {
  readonly #search: DownloadSearch;

  constructor(search: DownloadSearch) {
    this.#search = search;
  }

  #listRelevant(items: readonly Item[]): Item[] {
    return items.filter((item) => !isClutter(item.name) && !this.#search.isLeftOut(item));
  }

  #findRow(item: Item): number | undefined {
    const { text } = parsePlainName(item.name, false).sender;
    return canHoldFiles(item) ? this.#search.findRow?.(text) : undefined;
  }

  #isStudentSubmission(item: Item): boolean {
    return parsePlatformName(item.name) !== undefined || this.#findRow(item) !== undefined;
  }

  /**
   * Whether the items look like submissions: either a platform generated their names, or they match
   * at least `enough` students on the roster.
   */
  #areSubmissions(all: readonly Item[], enough: number): boolean {
    const items = this.#listRelevant(all);
    const rows = new Set(items.flatMap((item) => this.#findRow(item) ?? []));
    const isExport =
      items.some(isGradescopeList) && items.some(({ name }) => /^submission_\d+$/.test(name));
    return isExport || hasPlatformNames(items) || rows.size >= enough;
  }

  /** Searches an item for folders of submissions, unless the item is itself a submission. */
  async #searchWithin(item: Item, state: SearchState): Promise<SubmissionFolder[]> {
    const { level, enough, budget } = state;
    if (level > MAX_WRAPPERS || !canHoldFiles(item) || this.#isStudentSubmission(item)) return [];
    const items = await this.#search.open(item, budget);
    if (items.length > MAX_SUBMISSIONS || looksLikeWork(items)) return [];
    const shared = state.shared ?? (isArchive(item) ? createSharedBudget(item) : undefined);
    const areSubmissions = this.#areSubmissions(items, enough);
    const folder = { name: item.name, items, shared };
    const inner = await this.#split(folder, level + 1, enough, areSubmissions ? undefined : budget);
    return inner.length > 1 || areSubmissions ? inner : [];
  }

  /**
   * If `items` has a single folder or archive that wraps all the submissions, opens that wrapper.
   * Without a roster, we can tell a wrapper from a student's folder only by its location or name.
   */
  async #openWrapper(items: readonly Item[], level: number): Promise<SubmissionFolder | undefined> {
    const [only, other] = items.filter(canHoldFiles);
    if (!only || other || level > MAX_WRAPPERS || this.#isStudentSubmission(only)) return undefined;
    if (only.file !== undefined && !/submissions|^assignment_\d+_export/i.test(only.name))
      return undefined;
    const inside = await this.#search.open(only, new UploadBudget());
    const isWrapper = this.#listRelevant(inside).some(canHoldFiles) && !looksLikeWork(inside);
    return isWrapper ? { name: only.name, items: inside } : undefined;
  }

  /** Returns the download's root folder, followed by each folder of submissions inside it. */
  async splitTop(top: SubmissionFolder, level = 0): Promise<SubmissionFolder[]> {
    const items = this.#listRelevant(top.items);
    const wrapper = this.#search.findRow ? undefined : await this.#openWrapper(items, level);
    if (!wrapper) return this.#split(top, level, 1);
    const only = items.find(canHoldFiles);
    const rest = top.items.filter((item) => item !== only);
    return [{ ...top, items: rest }, ...(await this.splitTop(wrapper, level + 1))];
  }

  /**
   * Returns `folder` without the items that only wrap submissions, followed by the folders of
   * submissions found inside those items.
   * @param whole a single budget for all items, used while the folder might be one submission
   */
  async #split(
    folder: SubmissionFolder,
    level: number,
    least: number,
    whole?: UploadBudget,
  ): Promise<SubmissionFolder[]> {
    const items = this.#listRelevant(folder.items);
    // If this folder already holds submissions, search a subfolder for more only if its contents
    // match two students on the roster. A subfolder with just one match could be the submission of
    // someone who isn't on the roster.
    const enough = items.some((item) => this.#isStudentSubmission(item)) ? 2 : least;
    const [inner, opened] = [[] as SubmissionFolder[], new Set<Item>()];
    const spent = new Map<Item, UploadBudget>();
    const { shared } = folder;
    for (const item of items) {
      if (whole?.refusal) break;
      const budget = whole ?? new UploadBudget({ outer: shared });
      const found = await this.#searchWithin(item, { level, enough, budget, shared });
      if (found.length > 0) opened.add(item);
      if (!whole && budget.refusal) spent.set(item, budget);
      for (const one of found) inner.push(one);
    }
    const rest = folder.items.filter((item) => !opened.has(item));
    return [{ ...folder, items: rest, spent }, ...inner];
  }
}

/** Splits a download into folders of submissions. Each file belongs to exactly one of them. */
export const findSubmissionFolders = (top: SubmissionFolder, search: DownloadSearch) =>
  new Finder(search).splitTop(top);
