import type { TypeDiagnostic } from '../../../practice/debug/type-diagnostics.ts';
import { formatCount } from '../../../formats/text/format-count.ts';
import { button, find } from './elements.ts';

/** The status bar's count of the lab's type errors, which links to the first one. */
export class ErrorCount {
  readonly #status = find('types');
  readonly #link: HTMLElement;
  #first: TypeDiagnostic | undefined;

  constructor(goTo: (error: TypeDiagnostic) => void) {
    this.#link = button('', () => this.#first && goTo(this.#first), { class: 'inline red' });
  }

  /** Shows a message in place of the count. */
  say(text: string): void {
    this.#status.replaceChildren(text);
  }

  show(errors: readonly TypeDiagnostic[]): void {
    this.#first = errors[0];
    if (!this.#first) return this.say('No type errors');
    const { file, line } = this.#first;
    this.#link.textContent = formatCount(errors.length, 'type error');
    this.#link.title = `Go to ${file.split('/').at(-1)}:${line}`;
    // Adding the link again would take the focus from it.
    if (!this.#link.isConnected) this.#status.replaceChildren(this.#link);
  }
}
