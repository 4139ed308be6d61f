/** What a page does beyond being read: it opens the search, and shows where the reader is. */
import { showEditorProgress } from './editor-progress.ts';

/** The search comes with all words of the course, so it is loaded when somebody wants it. */
function loadSearch(): void {
  const script = document.createElement('script');
  script.src = 'assets/search.js';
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

/** Marks the heading that the reader has passed last, in the list of the page's places. */
function followReader(list: Element): void {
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

/** Puts a button beside a command, which copies it. */
function addCopyButton(command: HTMLElement): void {
  const frame = document.createElement('div');
  const button = document.createElement('button');
  frame.className = 'copied';
  button.type = 'button';
  button.textContent = 'Copy';
  button.addEventListener('click', async () => {
    await navigator.clipboard.writeText(command.textContent.trim());
    button.textContent = 'Copied';
    setTimeout(() => (button.textContent = 'Copy'), 2000);
  });
  command.replaceWith(frame);
  frame.append(command, button);
}

// A page that comes over an open line may not write to the clipboard. Several lines are a choice.
if (isSecureContext)
  for (const command of document.querySelectorAll<HTMLElement>('pre.command'))
    if (!command.textContent.trim().includes('\n')) addCopyButton(command);

const search = document.querySelector<HTMLButtonElement>('#search');
if (search) {
  search.hidden = false;
  search.addEventListener('click', loadSearch, { once: true });
  addEventListener('keydown', onKey);
}
// On a phone the contents lie over the page, and some of their links lead to places of it.
const contents = document.querySelector<HTMLElement>('#contents');
contents?.addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.closest('a') && contents.matches(':popover-open'))
    contents.hidePopover();
});
// An open menu would cover the control that Tab moves on to.
addEventListener('focusin', ({ target }) => {
  const isOutside = target instanceof Element && !target.closest('#contents, [popovertarget]');
  if (isOutside && contents?.matches(':popover-open')) contents.hidePopover();
});
const places = document.querySelector('#places');
if (places) followReader(places);
showEditorProgress();
// *Back* may show the page as it was left.
addEventListener('pageshow', showEditorProgress);
addEventListener('storage', showEditorProgress);
