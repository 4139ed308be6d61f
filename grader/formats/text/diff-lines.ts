import { structuredPatch } from 'diff';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';

const CONTEXT_LINES = 2;

/** Formats the changes from one text to another as an indented diff, ignoring line endings. */
export function diffLines(before: string, after: string): string[] {
  const [older = '', newer = ''] = [before, after].map(normalizeLineEnds);
  const { hunks } = structuredPatch('', '', older, newer, '', '', { context: CONTEXT_LINES });
  return hunks.flatMap(({ newStart, lines }) => [
    `  @@ line ${newStart}`,
    ...lines.map((line) => `  ${line}`.trimEnd()),
  ]);
}
