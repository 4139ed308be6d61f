import type { SafeStorage } from '../../storage/safe-storage.ts';

/** Remembers how the student has set up the page, such as the open file. None of this is work. */
export class ViewSettings {
  readonly #storage: SafeStorage;
  readonly #scope: string;

  /** @param scope a lab's ID, or `layout` for the panes and panels, which all labs share */
  constructor(storage: SafeStorage, scope: string) {
    this.#storage = storage;
    this.#scope = scope;
  }

  recall(name: string): string | undefined {
    return this.#storage.get(`view:${this.#scope} ${name}`);
  }

  remember(name: string, value: string | undefined): void {
    // Don't write while storage is failing. This small write might succeed, which would wrongly
    // clear the storage warning.
    if (this.#storage.problem || value === this.recall(name)) return;
    this.#storage.set(`view:${this.#scope} ${name}`, value);
  }
}
