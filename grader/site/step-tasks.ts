/** The paragraph in each step's section that repeats the step's row in its part's table. */
import type { Token } from '../publish/markdown.ts';

export const TASK_LABEL = '**Your task.**';

/**
 * Removes these paragraphs, because the editor's card shows the row itself. A section that has
 * nothing else before its hints also loses its heading, so that the card shows the part's contract.
 */
export function leaveOutStepTasks(tokens: readonly Token[]): Token[] {
  const kept = [...tokens];
  for (const [index, { type, content }] of [...tokens.entries()].toReversed()) {
    if (type !== 'inline' || !content.startsWith(TASK_LABEL)) continue;
    // A paragraph and a heading are three tokens each: the opening tag, the text, the closing tag.
    if (tokens[index - 2]?.type === 'heading_close') kept.splice(index - 4, 6);
    else kept.splice(index - 1, 3);
  }
  return kept;
}
