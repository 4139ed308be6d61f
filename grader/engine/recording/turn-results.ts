/** What the functions of one turn have returned, to find the line that gave an answer. */
import { isCopyOf } from './preview-value.ts';

export type Result = { readonly site: number; readonly value: unknown };

/** `isAwaited`: the program itself has taken it, so it answers no call. */
type PromisedResult = Result & { isAwaited?: true };

const MAX_RESULTS = 200;

export class TurnResults {
  last: Result | undefined;
  /** Those of async functions. */
  readonly #promised: PromisedResult[] = [];

  /** @param isPassedOn it is the result of a call */
  add(site: number, value: unknown, isPassedOn: boolean, isAsync: boolean): void {
    // The line that made an object says more than one that hands it on. Equal numbers are chance.
    const isObject = typeof value === 'object' && value !== null;
    const maker = isPassedOn && isObject && this.last?.value === value ? this.last.site : site;
    this.last = { site: maker, value };
    if (isAsync && this.#promised.length < MAX_RESULTS) this.#promised.push({ ...this.last });
  }

  noteAwaited(value: unknown): void {
    const taken = this.#promised.find((one) => !one.isAwaited && one.value === value);
    if (taken) taken.isAwaited = true;
  }

  /**
   * The `return` that has settled the promise of a call, if only one can have. There is none if the
   * program calls `resolve`.
   * @param answers all that the turn has given
   */
  findPromisedSite(answer: unknown, answers: readonly unknown[]): number | undefined {
    const alike = this.#promised.filter((one) => !one.isAwaited && isCopyOf(answer, one.value));
    const [first] = alike;
    const isCertain =
      this.#promised.length < MAX_RESULTS &&
      alike.every(({ site }) => site === first?.site) &&
      answers.filter((one) => isCopyOf(one, first?.value)).length === alike.length;
    return isCertain ? first?.site : undefined;
  }
}
