/** Finds the URL for working on a lab step. */
import type { SitePage } from './course.ts';

export const findLabPage = (
  pages: readonly SitePage[],
  lab: string | undefined,
  kind: SitePage['kind'],
): SitePage | undefined => pages.find((page) => page.kind === kind && page.lab?.id === lab);

/** Returns the URL where a newcomer starts: the opening section of the site's first lab. */
export function findStartUrl(pages: readonly SitePage[]): string | undefined {
  const assignment = pages.find(({ kind }) => kind === 'assignment');
  return assignment && `${assignment.file}#first-ten-minutes`;
}

/**
 * Returns a step's URL in the editor or, if the site has no editors, in the assignment.
 * @param name a step such as `A1`, or a part such as `C` for that part's first step
 * @returns undefined if the site doesn't have this step
 */
export function findStepUrl(
  pages: readonly SitePage[],
  lab: string | undefined,
  name: string,
): string | undefined {
  const assignment = findLabPage(pages, lab, 'assignment');
  const steps = assignment?.lab?.parts.flatMap((part) => part.steps) ?? [];
  const step = steps.find(({ id }) => id.startsWith(name));
  if (!assignment || !step) return undefined;
  const editor = findLabPage(pages, lab, 'editor');
  if (editor) return `${editor.file}#step-${step.id}`;
  const headings = [...(assignment.text?.headings.values() ?? [])];
  const place =
    headings.find(({ text }) => text.startsWith(`Step ${name}:`)) ??
    headings.find(({ text }) => text.startsWith(`Part ${step.id.charAt(0)}`));
  return `${assignment.file}${place ? `#${place.anchor}` : ''}`;
}
