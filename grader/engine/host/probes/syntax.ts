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
