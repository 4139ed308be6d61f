/**
 * Removes the text for the step cards from a part of the assignment, and returns it by step.
 *
 * A step's section starts after a heading such as "Step B3: …", and ends at the next `h3`. A part
 * without such headings has one contract, so each of its steps gets all of its text.
 */
export function takeStepSections(part: Element, steps: readonly string[]): Map<string, Element[]> {
  const sections = new Map<string, Element[]>();
  const children = [...part.children];
  // Each card shows its own row of the table of steps.
  const table = children.find((block) => block.querySelector('td')?.textContent === steps[0]);
  table?.setAttribute('hidden', '');
  const blocks = children.filter((block) => block !== table && !block.matches('h2'));
  let section: Element[] | undefined;
  for (const block of blocks) {
    if (block.matches('h3')) {
      const step = steps.find((id) => block.textContent.startsWith(`Step ${id}:`));
      section = step === undefined ? undefined : (sections.get(step) ?? []);
      if (step && section) sections.set(step, section);
    } else section?.push(block);
    if (section) block.remove();
  }
  if (sections.size > 0) return sections;
  for (const block of children) if (block !== table) block.remove();
  return new Map(steps.map((step) => [step, blocks]));
}
