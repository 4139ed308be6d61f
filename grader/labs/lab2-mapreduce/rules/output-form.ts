/** Tolerates formatting mistakes, so that they fail only the scenario that tests formatting. */
import type { MonitorContext } from '../../../kit/monitor.ts';
import type { Key } from '../../../../labs/lab2-mapreduce/types.ts';

export type Line = { readonly text: string; readonly key: Key };

/**
 * Whether the scenario tolerates blank lines, a different separator, trailing whitespace, and a
 * missing file for an empty partition.
 */
export const isFormForgiven = ({ options }: Pick<MonitorContext, 'options'>): boolean =>
  options['forgivesForm'] === true;

function matchesIgnoringFormat(found: string, { key, text }: Line): boolean {
  if (!found.startsWith(key)) return false;
  const [rest, value] = [found.slice(key.length), text.slice(key.length + 1)];
  const separator = /^[ \t:,;=]+/.exec(rest)?.[0] ?? '';
  // The value may itself start with a separator character. An empty value needs no separator.
  for (let at = separator.length; at >= Math.min(1, value.length); at--)
    if (rest.startsWith(value, at) && /^[ \t\r]*$/.test(rest.slice(at + value.length))) return true;
  return false;
}

/** Splits an output file into lines, and corrects those whose only mistake is their formatting. */
export function correctForm(text: string, correct: readonly Line[]): string[] {
  const exact = new Set(correct.map((line) => line.text));
  const found = text.split('\n');
  const present = new Set(found);
  // A line with the wrong separator may match more than one expected line. Pick the first one that
  // hasn't been matched yet.
  const missing = correct.filter((line) => !present.has(line.text));
  return found.flatMap((line) => {
    if (exact.has(line)) return [line];
    const i = line === '' ? -1 : missing.findIndex((one) => matchesIgnoringFormat(line, one));
    if (i >= 0) return missing.splice(i, 1).map((one) => one.text);
    return line.trim() === '' ? [] : [line];
  });
}
