import { SEE_LANGUAGE_PAGE } from '../language/refusal.ts';
import { findInBundle, type FindSource } from './find-in-bundle.ts';

/**
 * Text that the isolation refuses unread, because it cannot tell code from strings: SES looks for
 * the same. It is looked for here so that the place can be said.
 */
const REFUSED_PATTERNS: readonly {
  readonly what: string;
  readonly found: RegExp;
  readonly hint: string;
}[] = [
  {
    what: 'import(…)',
    found: /(?<=^|[^.])\bimport\s*(?:\(|\/[/*])/g,
    hint: "modules are imported at the top of a file; in a string write 'imp' + 'ort('",
  },
  {
    what: 'eval(…)',
    found: /(?<=^|[^.])\beval\s*\(/g,
    hint: "write the code out; in a string write 'ev' + 'al('",
  },
  {
    what: 'an HTML comment',
    found: /<!--|-->/g,
    hint: "in a string write '<!' + '--'",
  },
];

/** A sentence for each place of a bundle that the isolation would refuse. */
export function findRefusedText(code: string, findSource: FindSource): string[] {
  const all = REFUSED_PATTERNS.flatMap(({ what, found, hint }) =>
    findInBundle(code, found, findSource).map(({ place }) => {
      const where = place ? `${place.file}:${place.line}: ` : '';
      const refusal = `${what} is not allowed here, not even inside a string`;
      return `${where}${refusal}: ${hint}. ${SEE_LANGUAGE_PAGE}`;
    }),
  );
  // The two ends of one comment are one mistake.
  return [...new Set(all)];
}

/**
 * Writes one character of each such text as an escape. In strings, patterns and names that means
 * the same. The keyword `import` cannot be written so, and a compartment has no `eval`.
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
