/** The script shared by the site's pages: search, copy buttons, navigation and progress. */
import { watchAnswerFolds } from './answer-folds.ts';
import { createCopyButton } from './copy-button.ts';
import { PlaceKeeper } from './place-keeper.ts';
import { showEditorProgress } from './editor-progress.ts';

/** Loads the search script on demand, because it contains the full text of the course. */
function loadSearch(): void {
  const script = document.createElement('script');
  script.src = 'assets/search.js';
  script.onerror = () => search?.addEventListener('click', loadSearch, { once: true });
  document.head.append(script);
}

const isTyping = ({ target }: Event): boolean =>
  target instanceof Element && target.matches('input, textarea, select, [contenteditable]');

function onKey(event: KeyboardEvent): void {
  const isMeant = event.key === 'k' && (event.metaKey || event.ctrlKey);
  if (!isMeant || isTyping(event)) return;
  event.preventDefault();
  search?.click();
}

/** Highlights the current section under "On this page" as the reader scrolls. */
function highlightCurrentSection(list: Element): void {
  const links = [...list.querySelectorAll('a')];
  const headings = links.flatMap(
    (link) => document.getElementById(decodeURIComponent(link.hash.slice(1))) ?? [],
  );
  const mark = (): void => {
    const passed = headings.findLastIndex(({ offsetTop }) => offsetTop < scrollY + 120);
    for (const [index, link] of links.entries())
      if (index === passed) link.setAttribute('aria-current', 'location');
      else link.removeAttribute('aria-current');
  };
  addEventListener('scroll', () => requestAnimationFrame(mark), { passive: true });
  mark();
}

function addCopyButton(command: HTMLElement): void {
  const frame = document.createElement('div');
  frame.className = 'copied';
  command.replaceWith(frame);
  frame.append(command, createCopyButton(command.textContent.trim()));
}

// The clipboard API needs a secure context. Multi-line blocks get no copy button, because they
// often list alternative commands.
if (isSecureContext)
  for (const command of document.querySelectorAll<HTMLElement>('pre.command'))
    if (!command.textContent.trim().includes('\n')) addCopyButton(command);

const search = document.querySelector<HTMLButtonElement>('#search');
if (search) {
  search.hidden = false;
  search.addEventListener('click', loadSearch, { once: true });
  addEventListener('keydown', onKey);
}
// On a phone, the menu covers the page. Close it when a link is clicked, since a link within the
// current page would otherwise leave it open.
const contents = document.querySelector<HTMLElement>('#contents');
contents?.addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.closest('a') && contents.matches(':popover-open'))
    contents.hidePopover();
});
// Close the menu when the focus leaves it, so that it doesn't cover the focused control.
addEventListener('focusin', ({ target }) => {
  const isOutside = target instanceof Element && !target.closest('#contents, [popovertarget]');
  if (isOutside && contents?.matches(':popover-open')) contents.hidePopover();
});
const places = document.querySelector('#places');
if (places) highlightCurrentSection(places);
new PlaceKeeper().start();
watchAnswerFolds();
showEditorProgress();
// The Back button may restore a stale page from the back/forward cache.
addEventListener('pageshow', showEditorProgress);
addEventListener('storage', showEditorProgress);
