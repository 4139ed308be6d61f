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

type OnLink = (link: HTMLAnchorElement) => void;

async function fillFold(fold: HTMLDetailsElement, onLink?: OnLink): Promise<void> {
  const body = fold.lastElementChild;
  if (!body || fold.classList.contains('requested')) return;
  fold.classList.add('requested');
  body.innerHTML = LOADING;
  try {
    body.innerHTML = await loadScript<string>(`answers/${fold.dataset['answer']}`);
    if (isSecureContext) body.querySelectorAll('.listing').forEach(addCopyButton);
    for (const link of body.querySelectorAll('a')) onLink?.(link);
  } catch {
    fold.classList.remove('requested');
    body.innerHTML = FAILED;
    body.querySelector('button')?.addEventListener('click', () => {
      fold.querySelector('summary')?.focus();
      void fillFold(fold, onLink);
    });
  }
}

/** Also handles folds that are added to the page later. `onLink` gets each link in an answer. */
export function watchAnswerFolds(onLink?: OnLink): void {
  const fillOpenFolds = (): void => {
    const folds = document.querySelectorAll<HTMLDetailsElement>('[data-answer][open]');
    for (const fold of folds) void fillFold(fold, onLink);
  };
  // The event doesn't bubble, so it has to be captured.
  document.addEventListener('toggle', fillOpenFolds, { capture: true });
  // On a slow connection, the reader may have opened a fold before this script arrived.
  fillOpenFolds();
}
