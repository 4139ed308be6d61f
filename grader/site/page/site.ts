/** The script shared by the site's pages: search, copy buttons, navigation and progress. */
import { watchAnswerFolds } from './answer-folds.ts';
import { createCopyButton } from './copy-button.ts';
import { PlaceKeeper } from './place-keeper.ts';
import { showEditorProgress } from './editor-progress.ts';
import { enableSearch } from './search-dialog.ts';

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
const finder = document.querySelector<HTMLDialogElement>('#finder');
if (search && finder) enableSearch(search, finder);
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
const placeKeeper = new PlaceKeeper();
placeKeeper.start();
watchAnswerFolds((answer) => placeKeeper.reopenAnswers(answer));
showEditorProgress();
// The Back button may restore a stale page from the back/forward cache.
addEventListener('pageshow', showEditorProgress);
addEventListener('storage', showEditorProgress);
