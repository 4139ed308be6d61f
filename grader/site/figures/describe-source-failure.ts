import type { BuildFailure } from 'esbuild';
import { escapeControlChars } from '../../util/escape-control-chars.ts';
import { UsageError } from '../../util/usage-error.ts';

/** Says where a source file is wrong, as `FILE:LINE: MESSAGE`. Rethrows any other error. */
export function describeSourceFailure(error: unknown): string {
  if (error instanceof UsageError) return escapeControlChars(error.message);
  const [first] = (error as Partial<BuildFailure> | undefined)?.errors ?? [];
  if (!first?.location) throw error;
  return escapeControlChars(`${first.location.file}:${first.location.line}: ${first.text}`);
}
