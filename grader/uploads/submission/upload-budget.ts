/** Limits the total work of reading one submission, across all its folders and archives. */
import { formatLimit, quote, RefusedError, refuseIfStuck, type Item } from './items.ts';
import { MAX_DEPTH, MAX_ENTRIES, MAX_UNPACKED_BYTES } from './limits.ts';

/** Thrown when a limit is exceeded. The whole submission is rejected, not just the current file. */
export class OverBudgetError extends RefusedError {}

const LIMITS = {
  /** Entries listed in archives, whether or not they are examined. */
  listed: MAX_ENTRIES,
  /** Files, folders and imports that are examined. */
  searched: MAX_ENTRIES,
  /** Bytes read or unpacked. */
  bytes: MAX_UNPACKED_BYTES,
};

const HEADER_BYTES_PER_ENTRY = 400;

type Resource = keyof typeof LIMITS;

const EXCESSES: Readonly<Record<Resource, (limit: string) => string>> = {
  listed: (limit) => `has more than ${limit} files and folders`,
  searched: (limit) => `has more than ${limit} files, folders and imports`,
  bytes: (limit) => `unpacks to more than ${limit} bytes`,
};

/** Charge the budget before doing the work. Exceeding a limit throws an OverBudgetError. */
export class UploadBudget {
  readonly #owner: string;
  readonly #times: number;
  readonly #outer: UploadBudget | undefined;
  readonly #spent = { listed: 0, searched: 0, bytes: 0 };
  /** Set once a limit is exceeded. All later spending throws this error. */
  refusal: OverBudgetError | undefined;

  /**
   * @param owner the subject of the error message, such as `The zip "a.zip"`
   * @param times a multiplier for the per-submission limits
   * @param outer the enclosing archive's shared budget, which is charged too
   */
  constructor({ owner = 'It', times = 1, outer }: BudgetOptions = {}) {
    [this.#owner, this.#times, this.#outer] = [owner, times, outer];
  }

  spend(resource: Resource, amount: number): void {
    if (this.refusal) throw this.refusal;
    const limit = LIMITS[resource] * this.#times;
    this.#spent[resource] += amount;
    if (this.#spent[resource] > limit)
      this.#refuse(`${this.#owner} ${EXCESSES[resource](formatLimit(limit))}.`);
    this.#outer?.spend(resource, amount);
  }

  /** Counts a large header as several entries: long names and extra fields cost time and memory. */
  spendOnHeader(bytes: number): void {
    if (bytes >= HEADER_BYTES_PER_ENTRY)
      this.spend('listed', Math.floor(bytes / HEADER_BYTES_PER_ENTRY));
  }

  /** @param level the item's nesting depth in folders and archives, including the item itself */
  assertDepth({ path }: Pick<Item, 'path'>, level: number): void {
    if (level > MAX_DEPTH) this.#refuse(`${quote(path)} lies more than ${MAX_DEPTH} folders deep.`);
  }

  list(folder: Item): readonly Item[] {
    return folder.list((count) => this.spend('searched', count));
  }

  read(file: Item): Promise<Buffer> {
    this.spend('bytes', Math.max(file.size, file.packedSize ?? 0));
    return refuseIfStuck(file.read(), file.path);
  }

  #refuse(sentence: string): never {
    this.refusal = new OverBudgetError(sentence);
    throw this.refusal;
  }
}

type BudgetOptions = {
  readonly owner?: string;
  readonly times?: number;
  readonly outer?: UploadBudget | undefined;
};
