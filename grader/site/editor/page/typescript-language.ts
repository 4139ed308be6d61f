import { typescriptLanguage } from '@codemirror/lang-javascript';
import {
  continuedIndent,
  delimitedIndent,
  foldInside,
  foldNodeProp,
  indentNodeProp,
} from '@codemirror/language';

/**
 * CodeMirror's TypeScript, indented like the labs. By default, it aligns a continued line with the
 * opening parenthesis, which can be far to the right.
 */
export const TYPESCRIPT = typescriptLanguage.configure({
  props: [
    indentNodeProp.add({
      'ArgList ParamList ParenthesizedExpression': delimitedIndent({ closing: ')', align: false }),
      'MemberExpression ConditionalExpression TypeAnnotation': continuedIndent(),
      TypeAliasDeclaration: continuedIndent(),
    }),
    foldNodeProp.add({ ImportGroup: foldInside }),
  ],
});
