import { BundleSyntax } from '../loader/bundle-syntax.ts';
import { findInBundle } from '../loader/find-in-bundle.ts';
import { StackMapper } from '../loader/stack-mapper.ts';
import type { Program } from '../programs/submission.ts';

const PRINT = /\bconsole\b|\btrace\(/g;

/** Every scenario asks about the same program, and parsing it is slow. */
const answers = new WeakMap<Program, boolean>();

function searchForPrints({ code, map, readStudentSource }: Program): boolean {
  const ownFiles = readStudentSource().files.flatMap((source) => source?.file ?? []);
  const mapper = new StackMapper(map);
  const matches = findInBundle(code, PRINT, (line, column) => mapper.originalPlace(line, column));
  const own = matches.filter(({ place }) => place && ownFiles.includes(place.file));
  if (own.length === 0) return false;
  const syntax = new BundleSyntax(code);
  return own.some(({ match }) => syntax.isInIdentifier(match.index));
}

/**
 * Whether the student's code can print, not counting comments and strings. The given files and the
 * harness print a few lines too.
 */
export function hasOwnPrints(program: Program): boolean {
  const answer = answers.get(program) ?? searchForPrints(program);
  answers.set(program, answer);
  return answer;
}
