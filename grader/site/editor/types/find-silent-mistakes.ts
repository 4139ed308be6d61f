/** Finds two habits from other languages that the compiler accepts, but that never work. */
import ts from 'typescript';

/** Like the compiler's own codes, but unused by it. */
const CODE = 0;

function describeMistake(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.InKeyword) {
    const name = checker.getTypeAtLocation(node.right).getSymbol()?.name ?? '';
    const isCollection = /^(Readonly)?(Map|Set)$/.test(name);
    return isCollection ? `'in' doesn't look at the entries of a ${name}. Use .has().` : undefined;
  }
  if (!ts.isCallExpression(node) || !ts.isExpressionStatement(node.parent)) return undefined;
  const method = checker.getSymbolAtLocation(node.expression);
  const isSleep =
    method?.name === 'sleep' &&
    method.valueDeclaration?.getSourceFile().fileName === '/labs/harness/env.ts';
  return isSleep ? "Without 'await', env.sleep doesn't wait." : undefined;
}

export function findSilentMistakes(program: ts.Program, file: ts.SourceFile): ts.Diagnostic[] {
  const checker = program.getTypeChecker();
  const found: ts.Diagnostic[] = [];
  const visit = (node: ts.Node): void => {
    const messageText = describeMistake(node, checker);
    if (messageText !== undefined) {
      const place = { file, start: node.getStart(), length: node.getWidth() };
      found.push({ ...place, messageText, code: CODE, category: ts.DiagnosticCategory.Error });
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}
