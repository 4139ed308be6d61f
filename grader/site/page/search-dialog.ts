/** The search dialog. It takes keys at once, and shows results when the index has loaded. */
import { loadScript } from './load-script.ts';
import type { RenderResults } from './search.ts';

const FAILED =
  'The search index could not be loaded. Check your connection or, on localhost, that ' +
  'npm run notes is still running. Type to try again.';

const isTyping = ({ target }: Event): boolean =>
  target instanceof Element && target.matches('input, textarea, select, [contenteditable]');

/** Whether a key would change the query, if the box had the focus. */
const isEditingKey = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  key === 'Backspace' || (key.length === 1 && !ctrlKey && !metaKey);

export function enableSearch(button: HTMLButtonElement, dialog: HTMLDialogElement): void {
  const input = dialog.querySelector('input') as HTMLInputElement;
  const status = dialog.querySelector('.found') as HTMLElement;
  const results = dialog.querySelector('ol') as HTMLElement;
  /** The index is loaded on demand, because it contains the full text of the course. */
  let index: Promise<RenderResults> | undefined;

  async function showResults(): Promise<void> {
    if (!index) status.textContent = 'Loading…';
    index ??= loadScript<RenderResults>('search');
    try {
      const { items, summary } = (await index)(input.value);
      results.replaceChildren(...items);
      status.textContent = summary;
    } catch {
      index = undefined;
      status.textContent = FAILED;
    }
  }

  /** Moves focus between the box and the results. Enter in the box opens the first result. */
  async function move(event: KeyboardEvent): Promise<void> {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const isSubmitted = event.key === 'Enter' && event.target === input;
    if (step === undefined && !isSubmitted) return;
    event.preventDefault();
    // A key that is pressed while the index loads applies to the results that it then gives.
    await Promise.allSettled([index]);
    if (!dialog.open) return;
    const stops: HTMLElement[] = [input, ...results.querySelectorAll('a')];
    const at = stops.indexOf(document.activeElement as HTMLElement);
    if (step === undefined) stops[Math.max(1, at)]?.click();
    else stops[Math.max(0, at + step)]?.focus();
  }

  function open(): void {
    if (!dialog.open) dialog.showModal();
    input.select();
    void showResults();
  }

  input.addEventListener('input', () => void showResults());
  dialog.addEventListener('keydown', (event) => void move(event));
  results.addEventListener('keydown', (event) => isEditingKey(event) && input.focus());
  // Close the dialog when the backdrop, the button or a result is clicked. A result that links to
  // the current page doesn't trigger a page load, so the dialog would otherwise stay open.
  dialog.addEventListener('click', ({ target }) => {
    const isControl = target instanceof Element && target.closest('a, button') !== null;
    if (target === dialog || isControl) dialog.close();
  });
  button.hidden = false;
  button.addEventListener('click', open);
  addEventListener('keydown', (event) => {
    if (event.key !== 'k' || !(event.metaKey || event.ctrlKey) || isTyping(event)) return;
    event.preventDefault();
    open();
  });
}
