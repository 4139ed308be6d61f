import type { SubmissionBundle } from '../bundle/bundle-submission.ts';
import { BundleSyntax } from '../bundle/bundle-syntax.ts';
import { findInBundle } from '../bundle/find-in-bundle.ts';
import { StackMapper } from '../bundle/stack-mapper.ts';
import type { StudentSource } from '../../protocol/recording.ts';

const PRINT = /\bconsole\b|\btrace\(/g;

/** Whether the student's files contain a print that isn't in a comment or a string. */
export function hasOwnPrints({ code, map }: SubmissionBundle, { files }: StudentSource): boolean {
  const mapper = new StackMapper(map);
  const matches = findInBundle(code, PRINT, (line, column) => mapper.originalPlace(line, column));
  const own = matches.filter(({ place }) =>
    files.some((file) => file && file.file === place?.file),
  );
  if (own.length === 0) return false;
  const syntax = new BundleSyntax(code);
  return own.some(({ match }) => syntax.isInIdentifier(match.index));
}
