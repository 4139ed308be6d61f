/** Finds habits from other languages that the compiler accepts, but that don't work here. */
import ts from 'typescript';

/** Like the compiler's own codes, but unused by it. */
const CODE = 0;

/** Returns 'array', 'Map' or 'Set' if the value is such a collection. */
function nameCollection(value: ts.Expression, checker: ts.TypeChecker): string | undefined {
  const type = checker.getTypeAtLocation(value);
  if (checker.isArrayType(type) || checker.isTupleType(type)) return 'array';
  return /^(?:Readonly)?(Map|Set)$/.exec(type.getSymbol()?.name ?? '')?.[1];
}

/** @param advice what to write instead, for an array and for a Map or a Set */
function describeIn(
  collection: string | undefined,
  advice: { readonly array: string; readonly other: string },
): string | undefined {
  if (collection === undefined) return undefined;
  return collection === 'array'
    ? `'in' looks at the indexes of an array, not at its elements. Use ${advice.array}.`
    : `'in' doesn't look at the entries of a ${collection}. Use ${advice.other}.`;
}

function describeMistake(node: ts.Node, checker: ts.TypeChecker): string | undefined {
  const { parent } = node;
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.InKeyword)
    return describeIn(nameCollection(node.right, checker), {
      array: '.includes()',
      other: '.has()',
    });
  if (parent && ts.isForInStatement(parent) && node === parent.expression)
    return describeIn(nameCollection(parent.expression, checker), { array: "'of'", other: "'of'" });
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
