import { escapeControlChars } from './escape-control-chars.ts';

/** An error at one position in a student's file, such as a syntax error or a type error. */
export type SourceError = {
  readonly file: string;
  /** Lines and columns start at 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** The text of the line. */
  readonly source: string;
  /** The enclosing function, if it's known. */
  readonly functionName?: string;
};

/** Reports show only this many errors, since the first one often causes the rest. */
export const MAX_SHOWN_ERRORS = 3;

/** Generated code can have lines and names of any length. */
const MAX_LENGTH = 1000;

/** Matches the start of a function expression, such as `(ballot) =>`, or `(` at the line's end. */
const VALUE = /(?:async )?(?:function\b|(?:<.*>)?\((?:[^()]*\)(?::.+)? =>|$)|\w+ =>)/.source;
const FUNCTION = new RegExp(
  `\\bfunction\\*? +(\\w+)|\\b(?:const|let) (\\w+)(?::[^=]+)? = ${VALUE}`,
);
const MODIFIERS = /(?:(?:public|private|protected|override|static|async|get|set) )*/.source;
const NOT_A_NAME = /(?!(?:if|for|while|switch|catch|async)\b)/.source;
/** Matches `protected async may(` and `#may<T>(`. Only `BODY_START` tells these from a call. */
const METHOD = new RegExp(`^\\s*${MODIFIERS}${NOT_A_NAME}(#?\\w+)(?:<.*>)?\\(`);
const BODY_START = /\)(?::.+)? *(?<!=> *)\{$/;

/** Finds the innermost named function around a line. Like `git diff`, it relies on indentation. */
function findFunctionName(lines: readonly string[], index: number): string | undefined {
  let [depth, hasBody] = [Infinity, false];
  for (const line of lines.slice(0, index + 1).toReversed()) {
    const text = line.slice(0, MAX_LENGTH).trimEnd();
    const indent = text.search(/\S/);
    if (indent < 0 || indent >= depth) continue;
    // The code is indented irregularly, so the next function up may not contain the line.
    if (depth < Infinity && /^\s*\}[;,]?$/.test(text)) return undefined;
    hasBody ||= BODY_START.test(text);
    const name = (FUNCTION.exec(text) ?? (hasBody ? METHOD.exec(text) : null))?.findLast(Boolean);
    if (name !== undefined) return name;
    // A line such as `): void {` ends a header that starts at the same indentation.
    const isHeaderEnd = /^\s*[)}]/.test(text);
    [depth, hasBody] = [isHeaderEnd ? indent + 1 : indent, hasBody && isHeaderEnd];
  }
  return undefined;
}

/** Escapes an error's texts, which the student controls, and limits their length. */
export const createSourceError = ({ message, source, ...place }: SourceError): SourceError =>
  escapeControlChars({
    ...place,
    message: message.slice(0, MAX_LENGTH),
    source: source.slice(0, MAX_LENGTH).replaceAll('\t', ' ').trimEnd(),
  });

/** Adds the source line and the function's name to an error. `lines` are the whole file. */
export function addSource(
  error: Omit<SourceError, 'source'>,
  lines: readonly string[],
): SourceError {
  const functionName = findFunctionName(lines, error.line - 1);
  const source = lines[error.line - 1] ?? '';
  return createSourceError({ ...error, source, ...(functionName && { functionName }) });
}
