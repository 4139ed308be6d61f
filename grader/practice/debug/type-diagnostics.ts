/** Adapts the type checker's diagnostics for students. Shared with the browser editor. */
import { addSource, type SourceError } from '../../util/source-error.ts';

/** `code` is TypeScript's error number, such as 2304. */
export type TypeDiagnostic = Omit<SourceError, 'source'> & { readonly code: number };

/** The compiler's advice to install Node or DOM types, which doesn't apply to labs. */
export const COMPILER_HINT = / Do you need to .*$/;

/** Matches a message in which a promise is the value that was supplied, not the one expected. */
const PROMISE_AS_VALUE = /(?:^Type|^Argument of type|exist on type|^Operator.*) 'Promise</;

/**
 * Errors that correct programs often have too: a value that may be null or unknown, a missing
 * annotation or `override`, or a field with no initial value.
 */
const isAboutStrictness = (code: number): boolean =>
  (code >= 7005 && code <= 7053 && code !== 7027 && code !== 7030) ||
  [2375, 2379, 2531, 2532, 2533, 2564, 2571, 4114, 18046, 18047, 18048, 18049].includes(code);

/**
 * Under `noUncheckedIndexedAccess`, `servers[i]` may be undefined. Nearly every program has such
 * errors, and they rarely explain a failure, so a report checks the program again with this option.
 */
export const LENIENT_OPTIONS = { noUncheckedIndexedAccess: false } as const;

/**
 * Keeps the errors that both checks found. The lenient check isn't enough alone: it rejects
 * `let next = queue[0]; next = undefined`, which the student's own compiler accepts.
 */
export function keepSharedErrors(
  strict: readonly TypeDiagnostic[],
  lenient: readonly TypeDiagnostic[],
): TypeDiagnostic[] {
  const locate = ({ file, line }: TypeDiagnostic): string => `${file}:${line}`;
  const places = new Set(strict.map(locate));
  return lenient.filter((error) => places.has(locate(error)));
}

/** For a `#private` field, the compiler doesn't name the option that rejects `undefined`. */
const OPTIONAL_FIELD_HINT =
  "With exactOptionalPropertyTypes, a field's `?` doesn't allow it: add `| undefined` to its type.";

function rewordMessage(message: string, source = ''): string {
  const text = message.replace(COMPILER_HINT, '');
  if (text.startsWith("Type 'undefined' is not") && /\.#\w+ = /.test(source))
    return `${text} ${OPTIONAL_FIELD_HINT}`;
  return PROMISE_AS_VALUE.test(text) ? `${text} Is an await missing?` : text;
}

/** Adds each diagnostic's source line, and lists the ones that are most likely to be bugs first. */
export function toTypeErrors(
  diagnostics: readonly TypeDiagnostic[],
  readFile: (file: string) => string,
): SourceError[] {
  const files = new Set(diagnostics.map(({ file }) => file));
  const linesByFile = new Map([...files].map((file) => [file, readFile(file).split(/\r?\n/)]));
  return diagnostics
    .toSorted((a, b) => Number(isAboutStrictness(a.code)) - Number(isAboutStrictness(b.code)))
    .map(({ file, line, column, message }) =>
      addSource(
        { file, line, column, message: rewordMessage(message, linesByFile.get(file)?.[line - 1]) },
        linesByFile.get(file) ?? [],
      ),
    );
}
