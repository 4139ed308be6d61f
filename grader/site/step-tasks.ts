/** The paragraph in each step's section that repeats the step's row in its part's table. */
import type { Token } from '../publish/markdown.ts';

export const TASK_LABEL = '**Your task.**';

const isHint = ({ content }: Token): boolean => /^<details><summary><b>[A-Z]\d</.test(content);

/**
 * Removes these paragraphs, because the editor's card shows the row itself. A section that has
 * nothing else before its hints also loses its heading, so that the card shows the part's contract.
 */
export function leaveOutStepTasks(tokens: readonly Token[]): Token[] {
  // A paragraph and a heading are three tokens each: the opening tag, the text, the closing tag.
  const kept = [...tokens];
  for (const [index, { type, content }] of [...tokens.entries()].toReversed())
    if (type === 'inline' && content.startsWith(TASK_LABEL)) kept.splice(index - 1, 3);
  for (const [index, token] of [...kept.entries()].toReversed())
    if (isHint(token) && kept[index - 1]?.type === 'heading_close') kept.splice(index - 3, 3);
  return kept;
}
