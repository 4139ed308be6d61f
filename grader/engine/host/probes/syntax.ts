/** Helpers for reading a syntax tree. */
import type { AnyNode, Function as FunctionNode } from 'acorn';

/** The nodes from the root down to one node. */
export type Path = readonly AnyNode[];

export const isFunction = (node: AnyNode): node is AnyNode & FunctionNode =>
  /Function/.test(node.type);

export function readKey(key: AnyNode): string | undefined {
  if (key.type === 'Identifier') return key.name;
  if (key.type === 'PrivateIdentifier') return `#${key.name}`;
  if (key.type === 'MemberExpression' && !key.computed) return readKey(key.property);
  return key.type === 'Literal' ? String(key.value) : undefined;
}

/** The bundler writes `undefined` as `void 0`. */
export const isUndefined = (node: AnyNode): boolean =>
  (node.type === 'UnaryExpression' && node.operator === 'void') ||
  (node.type === 'Identifier' && node.name === 'undefined');

/** Returns the text of a field of `this`, such as `this.log`, if the node is one. */
export function readOwnField(node: AnyNode): string | undefined {
  const isOwn = node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
  return isOwn && !node.computed ? `this.${readKey(node)}` : undefined;
}

/** Removes the numeric suffix that the bundler adds when two files declare the same name. */
export const toSourceName = (name: string, lines: readonly string[]): string =>
  /\d$/.test(name) && !lines.some((line) => line.includes(name))
    ? name.replace(/(?<=[^\d ])\d+$/, '')
    : name;

export function listBoundNames(pattern: AnyNode | null): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'AssignmentPattern') return listBoundNames(pattern.left);
  if (pattern?.type === 'RestElement') return listBoundNames(pattern.argument);
  if (pattern?.type === 'Property') return listBoundNames(pattern.value);
  if (pattern?.type === 'ObjectPattern') return pattern.properties.flatMap(listBoundNames);
  return pattern?.type === 'ArrayPattern' ? pattern.elements.flatMap(listBoundNames) : [];
}

/** Whether `child` is a part of `node` that may run many times: a loop's body, or a callback's. */
export function isRepeatedPart(node: AnyNode, child: AnyNode | undefined): boolean {
  if (!child) return false;
  if (node.type === 'ForStatement') return child !== node.init;
  if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') return child === node.body;
  return node.type === 'WhileStatement' || node.type === 'DoWhileStatement' || isFunction(node);
}

const SEARCHES = new Set(['every', 'some', 'find', 'findIndex', 'findLast', 'findLastIndex']);

/** Returns the innermost callback on `path` whose last call decides a search, such as `every`. */
export const findSearchCallback = (path: Path): AnyNode | undefined =>
  path.findLast((node, i) => {
    const call = path[i - 1];
    const method = call?.type === 'CallExpression' ? readKey(call.callee) : undefined;
    return isFunction(node) && SEARCHES.has(method ?? '');
  });
