/**
 * Text edits for tests and tools that plant a bug or otherwise modify a program. Unlike
 * `String.replace`, they throw if nothing changes, so a rename can't silently disable an edit.
 */
import fs from 'node:fs';

type Sources = Readonly<Record<string, string>>;

/** Calls `replace(from, to)` on each source, keyed by file name. At least one must change. */
export function editSources(sources: Sources, from: string | RegExp, to: string): Sources {
  const edited = Object.entries(sources).map(
    ([file, text]) => [file, text.replace(from, to)] as const,
  );
  if (edited.some(([file, text]) => text !== sources[file])) return Object.fromEntries(edited);
  const files = Object.keys(sources).join(', ');
  throw new Error(`Replacing \`${String(from)}\` changed nothing in ${files}. Update the edit.`);
}

/** Returns the edited text. `name` identifies it in the error message. */
export const editSource = (
  text: string,
  from: string | RegExp,
  to: string,
  name = 'the source',
): string => editSources({ [name]: text }, from, to)[name] as string;

/** Edits a file in place. */
export function editFile(file: string, from: string | RegExp, to: string): void {
  fs.writeFileSync(file, editSource(fs.readFileSync(file, 'utf8'), from, to, file));
}
