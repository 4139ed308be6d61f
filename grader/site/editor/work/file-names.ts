/** Restricts file names to those that the `class` command and common file systems accept. */

export const isSource = (name: string): boolean => /\.(ts|[cm]?js)$/.test(name);

/** Whether a file in a lab's folder is a test, play or example instead of part of the program. */
export const isTestOrPlay = (name: string): boolean =>
  /\.test\.ts$|^(play\.ts$|plays\/|worked-example\.ts$)/i.test(name);

const PLAIN_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_.-]*(?<!\.)$/u;
/** Names that Windows reserves, and folders that are skipped when searching for submissions. */
const RESERVED_NAME = /^((con|prn|aux|nul|com\d|lpt\d)(\.|$)|(node_modules|harness|__macosx)$)/i;
const MAX_NAME_LENGTH = 100;

/**
 * Validates a new file's name, and returns an error message if it isn't allowed.
 * @param taken the names of the lab's existing files
 */
export function findNameProblem(name: string, taken: readonly string[]): string | undefined {
  const pieces = name.split('/');
  if (name.length > MAX_NAME_LENGTH) return `Use at most ${MAX_NAME_LENGTH} characters.`;
  if (!pieces.every((piece) => PLAIN_NAME.test(piece)))
    return 'Use letters, digits, - and _, as in timers.ts or util/timers.ts.';
  if (!isSource(name)) return 'The name must end in .ts, as in timers.ts.';
  if (isTestOrPlay(name)) return 'Open tests and plays run only in a clone of the course.';
  const reserved = pieces.find((piece) => RESERVED_NAME.test(piece));
  if (reserved !== undefined) return `The name ${reserved} is reserved. Choose a different name.`;
  // Ignore case, as many file systems do. A file also can't share its name with a folder.
  const wanted = `${name.toLowerCase()}/`;
  const same = taken.find((one) => {
    const other = `${one.toLowerCase()}/`;
    return other.startsWith(wanted) || wanted.startsWith(other);
  });
  return same === undefined ? undefined : `A file named ${same} already exists.`;
}
