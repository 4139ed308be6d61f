/** Downloads a worked answer, or one of its files, when the reader opens its fold. */
import { createCopyButton } from './copy-button.ts';
import { loadScript } from './load-script.ts';

const LOADING = '<p role="status">Loading…</p>';
const FAILED = `<p role="alert">The download failed. Check your connection or, on localhost, that
  <code>npm run notes</code> is still running. <button type="button">Try again</button></p>`;

function addCopyButton(listing: Element): void {
  const lines = [...listing.querySelectorAll('pre > :not(del)')].map((line) => line.textContent);
  if (lines.length > 0) listing.firstElementChild?.append(createCopyButton(lines.join('')));
}

type OnLoad = (body: Element) => void;

async function fillFold(fold: HTMLDetailsElement, onLoad?: OnLoad): Promise<void> {
  const body = fold.lastElementChild;
  if (!body || fold.classList.contains('requested')) return;
  fold.classList.add('requested');
  body.innerHTML = LOADING;
  try {
    body.innerHTML = await loadScript<string>(`answers/${fold.dataset['answer']}`);
    if (isSecureContext) body.querySelectorAll('.listing').forEach(addCopyButton);
    onLoad?.(body);
  } catch {
    fold.classList.remove('requested');
    body.innerHTML = FAILED;
    body.querySelector('button')?.addEventListener('click', () => {
      fold.querySelector('summary')?.focus();
      void fillFold(fold, onLoad);
    });
  }
}

/** Also handles folds that are added to the page later. `onLoad` gets each fold's contents. */
export function watchAnswerFolds(onLoad?: OnLoad): void {
  const fillOpenFolds = (): void => {
    const folds = document.querySelectorAll<HTMLDetailsElement>('[data-answer][open]');
    for (const fold of folds) void fillFold(fold, onLoad);
  };
  // The event doesn't bubble, so it has to be captured.
  document.addEventListener('toggle', fillOpenFolds, { capture: true });
  // On a slow connection, the reader may have opened a fold before this script arrived.
  fillOpenFolds();
}
