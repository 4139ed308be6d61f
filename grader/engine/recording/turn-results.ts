/** Tracks the values returned while a node handles an event, to find the line behind a reply. */
import { isCopyOf } from './preview-value.ts';

/** A returned value. `site` is the index of the instrumented `return` that produced it. */
export type Result = { readonly site: number; readonly value: unknown };

/** `isAwaited` means that the program consumed the value itself, so the value isn't a reply. */
type PromisedResult = Result & { isAwaited?: true };

const MAX_RESULTS = 200;

export class TurnResults {
  last: Result | undefined;
  /** The return values of async functions. */
  readonly #promised: PromisedResult[] = [];

  /** @param isForwarded whether the returned value is the result of another call */
  add(site: number, value: unknown, isForwarded: boolean, isAsync: boolean): void {
    // Credit the line that first returned an object. Primitives could be equal by coincidence.
    const isObject = typeof value === 'object' && value !== null;
    const origin = isForwarded && isObject && this.last?.value === value ? this.last.site : site;
    this.last = { site: origin, value };
    if (isAsync && this.#promised.length < MAX_RESULTS) this.#promised.push({ ...this.last });
  }

  noteAwaited(value: unknown): void {
    const awaited = this.#promised.find((result) => !result.isAwaited && result.value === value);
    if (awaited) awaited.isAwaited = true;
  }

  /**
   * Returns the site of the `return` that resolved a call's promise with `reply`. Returns
   * undefined if that's ambiguous, or if the program called `resolve` itself.
   * @param replies all the replies sent during the turn
   */
  findPromisedSite(reply: unknown, replies: readonly unknown[]): number | undefined {
    const matches = this.#promised.filter((r) => !r.isAwaited && isCopyOf(reply, r.value));
    const [first] = matches;
    const isCertain =
      this.#promised.length < MAX_RESULTS &&
      matches.every(({ site }) => site === first?.site) &&
      replies.filter((other) => isCopyOf(other, first?.value)).length === matches.length;
    return isCertain ? first?.site : undefined;
  }
}
