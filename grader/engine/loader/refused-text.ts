import { SEE_LANGUAGE_PAGE } from '../language/refusal.ts';
import { findInBundle, type FindSource } from './find-in-bundle.ts';

/**
 * Patterns that the SES sandbox rejects anywhere in the source, even inside strings. We search for
 * them first so that the error can give a file and line.
 */
const REFUSED_PATTERNS: readonly {
  readonly what: string;
  readonly found: RegExp;
  readonly hint: string;
}[] = [
  {
    what: 'import(…)',
    found: /(?<=^|[^.])\bimport\s*(?:\(|\/[/*])/g,
    hint: "Use an import statement at the top of the file. In a string, write 'imp' + 'ort('",
  },
  {
    what: 'eval(…)',
    found: /(?<=^|[^.])\beval\s*\(/g,
    hint: "Write the code directly. In a string, write 'ev' + 'al('",
  },
  {
    what: 'an HTML comment',
    found: /<!--|-->/g,
    hint: "In a string, write '<!' + '--'",
  },
];

/** Returns an error message for each place in a bundle that the sandbox would reject. */
export function findRefusedText(code: string, findSource: FindSource): string[] {
  const all = REFUSED_PATTERNS.flatMap(({ what, found, hint }) =>
    findInBundle(code, found, findSource).map(({ place }) => {
      const where = place ? `${place.file}:${place.line}: ` : '';
      const refusal = `${what} is not allowed here, not even inside a string`;
      return `${where}${refusal}. ${hint}. ${SEE_LANGUAGE_PAGE}`;
    }),
  );
  // Report `<!--` and `-->` on the same line only once.
  return [...new Set(all)];
}

/**
 * Escapes one character of each match, which preserves the meaning of strings, regular expressions
 * and identifiers. The `import` keyword can't be escaped, and the sandbox has no `eval`.
 */
export const escapeRefusedText = (code: string): string =>
  REFUSED_PATTERNS.reduce(
    (text, { found }) =>
      text.replaceAll(found, (one) => {
        const escape = `\\u${one.charCodeAt(2).toString(16).padStart(4, '0')}`;
        return one.slice(0, 2) + escape + one.slice(3);
      }),
    code,
  );
