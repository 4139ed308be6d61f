/** Fixes a file's indentation and spacing with the compiler's formatter. It doesn't wrap lines. */
import ts from 'typescript';
import type { Edit, QueryResults } from './type-queries.ts';

export const FORMAT: ts.FormatCodeSettings = {
  ...ts.getDefaultFormatCodeSettings('\n'),
  indentSize: 2,
  tabSize: 2,
  insertSpaceAfterFunctionKeywordForAnonymousFunctions: true,
  insertSpaceAfterOpeningAndBeforeClosingEmptyBraces: false,
};

/** Where the compiler's spacing is odd: it writes `for (; ;)` and `{ a: A;[key: string]: B }`. */
const ODD_PLACE = /^;(?:[;)]| \[)/;

export const toEdit = ({ span: { start, length }, newText }: ts.TextChange): Edit => ({
  from: start,
  to: start + length,
  insert: newText,
});

export function formatFile(service: ts.LanguageService, file: string): QueryResults['format'] {
  // After a missing brace or quote, the formatter would mangle the rest of the file.
  const [error] = service.getSyntacticDiagnostics(file);
  if (error) return { errorLine: error.file.getLineAndCharacterOfPosition(error.start).line + 1 };
  const text = service.getProgram()?.getSourceFile(file)?.text ?? '';
  const edits = service.getFormattingEditsForDocument(file, FORMAT).map(toEdit);
  const isWanted = ({ from, to, insert }: Edit): boolean =>
    insert !== text.slice(from, to) && !ODD_PLACE.test(text.slice(from - 1, from + 2));
  return { edits: edits.filter(isWanted) };
}
