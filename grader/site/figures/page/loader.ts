/**
 * Runs on every page that has figures. Lazily loads a lab's larger script when the reader scrolls
 * near one of its figures. Until then, the figures appear as text.
 */
import { parseRunName } from '../run/recorded-run.ts';
import { parseLink } from '../run/run-link.ts';
import { findFigures } from './find-figures.ts';
import { loadPart } from './load-part.ts';

const NEAR = '1500px';

function loadLab(lab: string): void {
  void loadPart(`figures-${lab}.js`);
}

const labs = new Map<Element, string>();
const observer = new IntersectionObserver(
  (entries) => {
    for (const { isIntersecting, target } of entries)
      if (isIntersecting) loadLab(labs.get(target) ?? '');
  },
  { rootMargin: NEAR },
);
for (const { element, run } of findFigures()) {
  // A figure in a closed <details> has no layout box, so observe the <details> instead.
  const visible = element.closest('details') ?? element;
  labs.set(visible, parseRunName(run).lab);
  observer.observe(visible);
  // After Reload or Back, the reader's place may be deep inside a figure that is still folded.
  if (element.hasAttribute('data-view')) loadLab(parseRunName(run).lab);
}

function loadLinkedLab(): void {
  const linked = parseLink(location.hash);
  if (linked && [...labs.values()].includes(linked.lab)) loadLab(linked.lab);
}

loadLinkedLab();
addEventListener('hashchange', loadLinkedLab);
