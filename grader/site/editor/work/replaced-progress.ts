/**
 * Makes a lab's progress follow its files when they are replaced, by any route. No result carries
 * over: the steps that the new code may pass are marked as not graded, until a grade says more.
 */
import { NO_PASS } from '../../../practice/progress/pass-history.ts';
import { readHistory, writeHistory, type GradeHistory } from '../../storage/history.ts';
import { KEY_PREFIX, type SafeStorage } from '../../storage/safe-storage.ts';
import type { EditorLab, Files } from '../editor-data.ts';
import { identifyFiles } from './passes.ts';
import type { PassingVersions } from './passing-versions.ts';
import type { Replacement } from './work.ts';

/** How far the student had come with some code. It says what to grade, and earns nothing. */
export type Position = Pick<GradeHistory, 'steps' | 'failing' | 'starts'>;

const toRecord = <T>(keys: readonly string[], value: T): Record<string, T> =>
  Object.fromEntries(keys.map((key) => [key, value]));

const nameKey = ({ id }: EditorLab, files: Files): string =>
  `position:${id} ${identifyFiles(files)}`;

const HANDOVER_PREFIX = 'handover:';

/** Whether a `storage` event comes from another tab's `handOver` of this lab. */
export const isHandover = ({ id }: EditorLab, key: string | null, value: string | null): boolean =>
  key === KEY_PREFIX + HANDOVER_PREFIX + id && value !== null;

export class ReplacedProgress {
  readonly #storage: SafeStorage;
  readonly #versions: PassingVersions;

  constructor(storage: SafeStorage, versions: PassingVersions) {
    this.#storage = storage;
    this.#versions = versions;
  }

  /** Remembers a position, for the next time that these files replace the lab's. */
  remember(lab: EditorLab, files: Files, { steps, failing = {}, starts = {} }: Position): void {
    this.#storage.set(nameKey(lab, files), JSON.stringify({ steps, failing, starts }));
  }

  /** Changes with each replacement, so that a grade can tell whether another tab has made one. */
  readMark({ id }: EditorLab): string | undefined {
    return this.#storage.get(`replaced:${id}`);
  }

  /** Asks the other tabs that have this lab's editor open to grade its withdrawn steps. */
  handOver({ id }: EditorLab): void {
    // This small write might succeed while storage is failing, and wrongly clear the warning.
    if (this.#storage.problem) return;
    this.#storage.set(HANDOVER_PREFIX + id, 'yes');
    this.#storage.free(HANDOVER_PREFIX + id);
  }

  /** Withdraws the lab's results, and marks the steps to grade again. */
  withdraw({ lab, was, is }: Replacement): void {
    const history = readHistory(this.#storage, lab);
    const version = this.#versions
      .list()
      .find(({ files }) => identifyFiles(files) === identifyFiles(is));
    const position = this.#recall(lab, is) ?? version?.replaced?.history ?? history;
    const { failing = {}, starts = {} } = position;
    const passed = [...Object.keys(position.steps), ...(version?.steps ?? [])];
    const steps = [...new Set([...passed, ...Object.keys(failing)])].toSorted();
    this.remember(lab, was, history);
    this.#storage.set(`replaced:${lab.id}`, String(Math.random()));
    // An empty history would make this the lab that the front page continues with.
    if (steps.length === 0 && this.#storage.get(`history:${lab.id}`) === undefined) return;

    const { costs = {}, points } = history;
    writeHistory(this.#storage, lab, {
      // A step that is `broken` by no version of the code is shown as not graded since an edit.
      steps: toRecord(passed, 'broken'),
      failureStamps: toRecord(steps, NO_PASS),
      verdicts: {},
      failing,
      starts,
      costs,
      ...(points && { points }),
    });
    this.#storage.set(`old:${lab.id}`, steps.join(' '));
  }

  #recall(lab: EditorLab, files: Files): Position | undefined {
    const json = this.#storage.get(nameKey(lab, files));
    return json === undefined ? undefined : readHistory({ get: () => json }, lab);
  }
}
