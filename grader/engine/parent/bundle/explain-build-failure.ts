import type { BuildFailure, Note } from 'esbuild';

const formatNote = ({ text, location }: Note): string =>
  location ? `${text.replace(/:$/, '')} (${location.file}:${location.line}).` : text;

/**
 * Returns esbuild's first error and its notes on one line, or undefined if `error` isn't a build
 * failure. If the cause is outside the course, such as a file in a parent folder, only the notes
 * name it, and the error's own message leaves them out.
 */
export function explainBuildFailure(error: unknown): string | undefined {
  // The TypeScript loader's message for a syntax error has the file and line.
  if (error instanceof Error && error.name === 'TransformError') return error.message;
  const [first] = (error as Partial<BuildFailure> | undefined)?.errors ?? [];
  if (!first?.notes) return undefined;
  return `esbuild says: ${[first, ...first.notes].map(formatNote).join(' ')}`;
}
