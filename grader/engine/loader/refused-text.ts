import { SEE_LANGUAGE_PAGE } from '../language/refusal.ts';
import { blankComments } from './blank-comments.ts';
import { findInBundle, type FindSource } from './find-in-bundle.ts';

/**
 * Patterns that the sandbox rejects anywhere in the source, even inside strings. We search for
 * them first so that the error can give a file and line.
 */
const REFUSED_PATTERNS: readonly {
  readonly label: string;
  readonly pattern: RegExp;
  readonly hint: string;
}[] = [
  {
    label: 'import(…)',
    pattern: /(?<=^|[^.])\bimport\s*(?:\(|\/[/*])/g,
    hint: "Use an import statement at the top of the file. In a string, write 'imp' + 'ort('",
  },
  {
    label: 'eval(…)',
    pattern: /(?<=^|[^.])\beval\s*\(/g,
    hint: "Write the code directly. In a string, write 'ev' + 'al('",
  },
  {
    label: 'an HTML comment',
    pattern: /<!--|-->/g,
    hint: "In a string, write '<!' + '--'",
  },
];

/** Keeps a comment such as `follower --> candidate` from getting a program rejected. */
export const blankRefusedComments = (code: string): string =>
  REFUSED_PATTERNS.some(({ pattern }) => code.search(pattern) >= 0) ? blankComments(code) : code;

export function findForbiddenSyntax(code: string, findSource: FindSource): string[] {
  const messages = REFUSED_PATTERNS.flatMap(({ label, pattern, hint }) =>
    findInBundle(code, pattern, findSource).map(({ place }) => {
      const where = place ? `${place.file}:${place.line}: ` : '';
      const refusal = `${label} is not allowed here, not even inside a string`;
      return `${where}${refusal}. ${hint}. ${SEE_LANGUAGE_PAGE}`;
    }),
  );
  // Report `<!--` and `-->` on the same line only once.
  return [...new Set(messages)];
}

/**
 * Gets harmless matches past the sandbox by escaping one character of each, which doesn't change a
 * string, regular expression or identifier. Real `import()` and `eval()` calls still fail, because
 * a keyword can't be escaped and the sandbox has no `eval`.
 */
export const escapeRefusedText = (code: string): string =>
  REFUSED_PATTERNS.reduce(
    (text, { pattern }) =>
      text.replaceAll(pattern, (match) => {
        const escape = `\\u${match.charCodeAt(2).toString(16).padStart(4, '0')}`;
        return match.slice(0, 2) + escape + match.slice(3);
      }),
    code,
  );
