import { structuredPatch } from 'diff';

const CONTEXT_LINES = 2;

/** Formats the changes from one text to another as an indented diff, ignoring line endings. */
export function diffLines(before: string, after: string): string[] {
  const [older = '', newer = ''] = [before, after].map((text) => text.replaceAll('\r\n', '\n'));
  const { hunks } = structuredPatch('', '', older, newer, '', '', { context: CONTEXT_LINES });
  return hunks.flatMap(({ newStart, lines }) => [
    `  @@ line ${newStart}`,
    ...lines.map((line) => `  ${line}`.trimEnd()),
  ]);
}
