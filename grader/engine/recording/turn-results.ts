/** Tracks the values returned during one turn, to find the line that produced a reply. */
import { isCopyOf } from './preview-value.ts';

export type Result = { readonly site: number; readonly value: unknown };

/** `isAwaited` means that the program consumed the value itself, so the value isn't a reply. */
type PromisedResult = Result & { isAwaited?: true };

const MAX_RESULTS = 200;

export class TurnResults {
  last: Result | undefined;
  /** The return values of async functions. */
  readonly #promised: PromisedResult[] = [];

  /** @param isPassedOn whether the returned value is the result of another call */
  add(site: number, value: unknown, isPassedOn: boolean, isAsync: boolean): void {
    // Credit the line that first returned an object. Primitives could be equal by coincidence.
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
   * Returns the site of the `return` that resolved a call's promise with `answer`. Returns
   * undefined if that's ambiguous, or if the program called `resolve` itself.
   * @param answers all the replies sent during the turn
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
