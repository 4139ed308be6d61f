/**
 * Blanks out the code that can't affect a run: comments, prints and types. A workspace has no
 * TypeScript parser, so this matches the common forms. A mistake only changes a report's excerpt.
 */
const COMMENT = /\/\/.*|\/\*[^]*?(?:\*\/|$)/;
const STRING = /(['"])(?:\\.|(?!\1)[^\\\n])*\1|`(?:\\[^]|[^\\`])*`/;
const COMMENT_OR_STRING = new RegExp(`${COMMENT.source}|${STRING.source}|\\\\.`, 'g');

/** Matches code whose brackets are balanced, and nested at most `depth` deep. */
const balance = (depth: number): string =>
  String.raw`(?:[^()[\]{}]${depth > 0 ? String.raw`|[([{]${balance(depth - 1)}[)\]}]` : ''})*`;
const BALANCED = balance(4);
const PARENTHESES = String.raw`\(${BALANCED}\)`;
const NAME_OR_GROUP = String.raw`(?:[\w$.]+|[([{]${BALANCED}[)\]}])`;

const TYPE_ARGUMENTS = String.raw`<(?:[^<>()&=;]|<(?:[^<>()&=;]|<[^<>()&=;]*>)*>)*>`;
const TYPE_PREFIX = String.raw`(?:(?:readonly|typeof|keyof)\s+|${PARENTHESES}\s*=>\s*)?`;
const TYPE_TERM = String.raw`${TYPE_PREFIX}${NAME_OR_GROUP}(?:${TYPE_ARGUMENTS}|\[\w*\])*`;
const TYPE = String.raw`\s*${TYPE_TERM}(?:\s*(?:\||&)\s*${TYPE_TERM})*`;

const TYPE_SYNTAX = new RegExp(
  [
    String.raw`(?<=[\w$)\]])!(?!=)`,
    String.raw`\s(?:as|satisfies)\s${TYPE}`,
    String.raw`(?<=[\w$])${TYPE_ARGUMENTS}(?=\()`,
    // The type of a variable, a parameter, and a function's result.
    String.raw`:(?<=\b(?:const|let|var)\s+${NAME_OR_GROUP}\s*:)${TYPE}`,
    String.raw`\??:(?<=\((?:${BALANCED},)?\s*${NAME_OR_GROUP}\??:)${TYPE}`,
    String.raw`(?<=\)):${TYPE}(?=\s*(?:=>|\{))`,
  ].join('|'),
  'g',
);

const GUARD = String.raw`\bif\s*${PARENTHESES}\s*`;
const BUILT_IN_PRINTS = [String.raw`console\.\w+`, String.raw`env\.trace`];

/** Matches a call to one of these functions, along with an `if` that guards nothing else. */
function matchPrint(names: readonly string[]): string {
  const call = String.raw`(?<![\w$.#])(?:[\w#]+\.)*#?(?:${names.join('|')})${PARENTHESES}`;
  return String.raw`(?:${GUARD}\{\s*${call};?\s*\}|(?:${GUARD})?${call})`;
}

const blank = (text: string): string => text.replaceAll(/./g, ' ');

/** Blanks comments and types, and turns strings into names. Every character keeps its position. */
const outlineCode = (text: string): string =>
  text
    .replaceAll(COMMENT_OR_STRING, (match) =>
      match.startsWith('/') ? blank(match) : match.replaceAll(/./g, '_'),
    )
    .replaceAll(TYPE_SYNTAX, blank);

/** Lists the functions that do nothing but print, such as a student's `debug`. */
function listPrintFunctions(outline: string, known: readonly string[]): string[] {
  const print = matchPrint(known);
  const preparation = String.raw`(?:(?:${GUARD}return|const (?:[^;()[\]{}]|${PARENTHESES})*);\s*)*`;
  const head = String.raw`\b(?!(?:if|for|while|catch)\b)(\w+)\s*(?:=\s*)?${PARENTHESES}\s*`;
  const body = String.raw`(?:=>\s*${print}|(?:=>\s*)?\{\s*${preparation}${print};?\s*\})`;
  const found = [...outline.matchAll(new RegExp(head + body, 'g'))].map(([, name = '']) => name);
  const added = found.filter((name) => !known.includes(name));
  return added.length > 0 ? listPrintFunctions(outline, [...known, ...added]) : [...known];
}

/** Returns a program's files in the same order, with every line in its place. */
export function blankInertCode(texts: readonly string[]): string[] {
  const outlines = texts.map(outlineCode);
  const print = matchPrint(listPrintFunctions(outlines.join('\n'), BUILT_IN_PRINTS));
  return outlines.map((outline, file) =>
    outline
      .replaceAll(new RegExp(print, 'g'), blank)
      .replaceAll(/_+/g, (match, at: number) => texts[file]?.slice(at, at + match.length) ?? ''),
  );
}
