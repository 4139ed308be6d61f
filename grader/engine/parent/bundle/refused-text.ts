import { SEE_LANGUAGE_PAGE } from '../../language/refusal.ts';
import { BundleSyntax } from './bundle-syntax.ts';
import { findInBundle, type FindSource } from './find-in-bundle.ts';

/**
 * Calls that the sandbox rejects. We search for them first so that the error can give a file and
 * line. By then, `escapeLiterals` has removed the matches that aren't code.
 */
const REFUSED_CALLS: readonly {
  readonly label: string;
  readonly pattern: RegExp;
  readonly hint: string;
}[] = [
  {
    label: 'import(…)',
    pattern: /(?<=^|[^.]|\.\.\.)\bimport\s*(?:\(|\/[/*])/g,
    hint: 'Use an import statement at the top of the file',
  },
  { label: 'eval(…)', pattern: /(?<=^|[^.])\beval\s*\(/g, hint: 'Write the code directly' },
];

/** The sandbox also rejects HTML comments, which the bundler never emits as code. */
const REFUSED_PATTERNS = [...REFUSED_CALLS.map(({ pattern }) => pattern), /<!--|-->/g];

export const hasRefusedText = (code: string): boolean =>
  REFUSED_PATTERNS.some((pattern) => code.search(pattern) >= 0);

/** Keeps a comment such as `follower --> candidate` from getting a program rejected. */
export const blankRefusedComments = (code: string): string =>
  hasRefusedText(code) ? new BundleSyntax(code).uncommented : code;

export function findForbiddenSyntax(code: string, findSource: FindSource): string[] {
  const messages = REFUSED_CALLS.flatMap(({ label, pattern, hint }) =>
    findInBundle(code, pattern, findSource).map(({ place }) => {
      const where = place ? `${place.file}:${place.line}: ` : '';
      return `${where}${label} is not allowed here. ${hint}. ${SEE_LANGUAGE_PAGE}`;
    }),
  );
  // Report two calls on the same line only once.
  return [...new Set(messages)];
}

/**
 * Gets a library's remaining matches past the sandbox by escaping one character of each, which
 * doesn't change an identifier. Real `import()` and `eval()` calls still fail, because
 * a keyword can't be escaped and the sandbox has no `eval`.
 */
export const escapeRefusedText = (code: string): string =>
  REFUSED_PATTERNS.reduce(
    (text, pattern) =>
      text.replaceAll(pattern, (match) => {
        const escape = `\\u${match.charCodeAt(2).toString(16).padStart(4, '0')}`;
        return match.slice(0, 2) + escape + match.slice(3);
      }),
    code,
  );
