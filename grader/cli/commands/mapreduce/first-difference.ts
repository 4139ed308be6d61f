/** Describes how an output file differs from the expected output, for `--compare`. */

/** How many characters to show on each side of the first difference. */
const CONTEXT = 35;

function findFirstDifference(a: ArrayLike<string>, b: ArrayLike<string>): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return at;
}

/** Quotes a line, to make whitespace and the line ending visible. */
function formatLine(line: string | undefined, column: number): string {
  if (line === undefined) return 'the end of the file';
  const [from, to] = [Math.max(0, column - CONTEXT), column + CONTEXT];
  const [before, after] = [from > 0 ? '…' : '', to < line.length ? '…' : ''];
  return before + JSON.stringify(line.slice(from, to)) + after;
}

const splitLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** @param written undefined if there is no such file */
export function describeDifference(
  name: string,
  written: string | undefined,
  expected: string,
): string[] {
  const machine = 'a sequential run';
  if (written === undefined) return [`✗ ${name} is missing, but ${machine} writes it.`];
  const [yours, right] = [splitLines(written), splitLines(expected)];
  const line = findFirstDifference(yours, right);
  const column = findFirstDifference(yours[line] ?? '', right[line] ?? '');
  const isOtherOrder = yours.toSorted().join('') === right.toSorted().join('');
  return [
    `✗ ${name} differs at line ${line + 1} from the output of ${machine}.`,
    `  your program: ${formatLine(yours[line], column)}`,
    `  sequential:   ${formatLine(right[line], column)}`,
    ...(isOtherOrder
      ? ['  The lines are in a different order. Compare keys with <, not localeCompare.']
      : []),
  ];
}
