/** Which files a student's program may have, so that `class` and every disk accept them. */

export const isSource = (name: string): boolean => /\.(ts|[cm]?js)$/.test(name);

/** What a clone has in the folder of a lab beside the program: open tests and plays. */
export const isBesideProgram = (name: string): boolean =>
  /\.test\.ts$|^(play\.ts$|plays\/|worked-example\.ts$)/i.test(name);

const PLAIN_NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_.-]*(?<!\.)$/u;
/** Windows has no files with some names, and nobody looks for work in a folder of others. */
const RESERVED_NAME = /^((con|prn|aux|nul|com\d|lpt\d)(\.|$)|(node_modules|harness|__macosx)$)/i;
const MAX_NAME_LENGTH = 100;

/**
 * Why a new file cannot have a name.
 * @param taken the names that the lab's folder has
 */
export function findNameProblem(name: string, taken: readonly string[]): string | undefined {
  const pieces = name.split('/');
  if (name.length > MAX_NAME_LENGTH) return `Use at most ${MAX_NAME_LENGTH} characters.`;
  if (!pieces.every((piece) => PLAIN_NAME.test(piece)))
    return 'Use letters, digits, - and _, as in timers.ts or util/timers.ts.';
  if (!isSource(name)) return 'The name must end in .ts, as in timers.ts.';
  if (isBesideProgram(name)) return 'Open tests and plays run only in a clone of the course.';
  const reserved = pieces.find((piece) => RESERVED_NAME.test(piece));
  if (reserved !== undefined) return `The name ${reserved} is reserved. Choose a different name.`;
  // Many disks do not tell capitals from small letters, and none has a folder and a file in one.
  const wanted = `${name.toLowerCase()}/`;
  const same = taken.find((one) => {
    const other = `${one.toLowerCase()}/`;
    return other.startsWith(wanted) || wanted.startsWith(other);
  });
  return same === undefined ? undefined : `A file named ${same} already exists.`;
}
