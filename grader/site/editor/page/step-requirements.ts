/** Copies a step's requirements from its part of the assignment, for the step's card. */
import { html } from './elements.ts';

/** Returns a block's label: a heading, a row's first cell, or the bold text that it starts with. */
function readLabel(block: Element): string | undefined {
  if (block.matches('h2, h3')) return block.textContent;
  if (block.matches('tr')) return block.firstElementChild?.textContent;
  const bold = block.querySelector('strong')?.textContent;
  return bold && block.textContent.trimStart().startsWith(bold) ? bold : undefined;
}

/** Lists the steps in a label such as "A2.", "Heartbeats (A2)." or "D1 and D2." */
const listSteps = (block: Element): string[] => readLabel(block)?.match(/\b[A-Z]\d\b/g) ?? [];

const listItems = (block: Element): Element[] => [
  ...block.querySelectorAll(':scope > li, tbody > tr'),
];

/** The copy's buttons forward their clicks to the originals, which have the listeners. */
function copyBlock(block: Element): Element {
  const copy = block.cloneNode(true) as Element;
  const buttons = block.querySelectorAll('button');
  for (const [i, one] of [...copy.querySelectorAll('button')].entries())
    one.addEventListener('click', () => buttons[i]?.click());
  for (const one of [copy, ...copy.querySelectorAll('[id]')]) one.removeAttribute('id');
  return copy;
}

/** Copies the text whose label has the wanted steps. A label lasts until the next one. */
function copyLabeled(
  blocks: readonly Element[],
  isWanted: (steps: string[]) => boolean,
): Element[] {
  let steps: string[] = [];
  return blocks.flatMap((block) => {
    if (!listItems(block).some((item) => listSteps(item).length > 0)) {
      if (!block.matches('ul, ol') && readLabel(block) !== undefined) steps = listSteps(block);
      return isWanted(steps) ? [copyBlock(block)] : [];
    }
    // A list or table with an entry for each step.
    steps = [];
    const copy = copyBlock(block);
    for (const item of listItems(copy)) if (!isWanted(listSteps(item))) item.remove();
    return listItems(copy).length > 0 ? [copy] : [];
  });
}

/**
 * Copies the text that is labeled with the step, and then the text for the whole part. The latter
 * is collapsed, unless it's all there is.
 * @param row the step's row in its part's table of steps
 */
export function copyRequirements(row: Element, step: string): HTMLElement {
  const blocks = [...(row.closest('[data-part]')?.children ?? [])].filter(
    (block) => !block.matches('h2') && !block.contains(row),
  );
  const own = copyLabeled(blocks, (steps) => steps.includes(step));
  const shared = copyLabeled(blocks, (steps) => steps.length === 0);
  const summary = html('summary', {}, `For all of part ${step.charAt(0)}`);
  const rest = html('details', { open: own.length === 0 }, summary, ...shared);
  return html('div', { id: 'requirements' }, ...own, rest);
}
