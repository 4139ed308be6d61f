/**
 * Recognizes the code that the bundler writes for `using`, enums and parameter properties. The
 * source map gives it the student's lines, but its variables and branches aren't theirs.
 */
import type { AnyNode, Statement } from 'acorn';
import type { BundleSourceMap } from './bundle-source-map.ts';
import { readKey, type Path } from './syntax.ts';

function findValue(statement: Statement | undefined): AnyNode | null | undefined {
  if (statement?.type === 'ExpressionStatement') return statement.expression;
  return statement?.type === 'VariableDeclaration' ? statement.declarations[0]?.init : undefined;
}

/** Whether this is the `try` statement that disposes of a block's resources. */
function isDisposal(node: AnyNode | undefined): boolean {
  const value = node?.type === 'TryStatement' ? findValue(node.finalizer?.body[0]) : undefined;
  return value?.type === 'CallExpression' && readKey(value.callee) === '__callDispose';
}

/** Whether this is the call that fills in an enum, as in `((E) => { E[…] = … })(E || {})`. */
function isEnumCall(node: AnyNode | null | undefined): boolean {
  if (node?.type !== 'CallExpression' || node.arguments[0]?.type !== 'LogicalExpression')
    return false;
  const { callee } = node;
  if (callee.type !== 'ArrowFunctionExpression' || callee.body.type !== 'BlockStatement')
    return false;
  const member = findValue(callee.body.body[0]);
  const target = member?.type === 'AssignmentExpression' ? member.left : undefined;
  return target?.type === 'MemberExpression' && target.computed;
}

/** Whether `node` is generated, although `parent` isn't. */
export function isGeneratedPart(node: AnyNode, parent: AnyNode | undefined): boolean {
  if (parent?.type === 'TryStatement') return isDisposal(parent) && node !== parent.block;
  // The list of resources is declared just before their `try` statement, which ends the block.
  if (parent?.type === 'BlockStatement' && node.type === 'VariableDeclaration')
    return node === parent.body.at(-2) && isDisposal(parent.body.at(-1));
  return isEnumCall(node.type === 'ExpressionStatement' ? node.expression : node);
}

export const isGenerated = (path: Path): boolean =>
  path.some((node, i) => isGeneratedPart(node, path[i - 1]));

/** Whether `path` leads into the assignment for a parameter such as `private readonly env`. */
export function isParameterProperty(path: Path, sourceMap: BundleSourceMap): boolean {
  const depth = path.findLastIndex(
    (node) => node.type === 'MethodDefinition' && node.kind === 'constructor',
  );
  const [, , body, statement] = depth < 0 ? [] : path.slice(depth);
  const brace = body && sourceMap.findStart(body);
  const place = statement && sourceMap.findStart(statement);
  if (!brace || !place) return false;
  return place.line === brace.line ? place.column < brace.column : place.line < brace.line;
}
