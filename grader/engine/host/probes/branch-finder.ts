/** Finds the lines of a statement that may not run when it does, such as an arm of `?:`. */
import type { AnyNode } from 'acorn';
import type { BundleSourceMap } from './bundle-source-map.ts';
import { isFunction, type Path } from './syntax.ts';

export type LineRange = { readonly line: number; readonly lastLine: number };

const LOGICAL_ASSIGNMENTS = new Set(['&&=', '||=', '??=']);

function findGuard(node: AnyNode, parent: AnyNode): AnyNode | null | undefined {
  switch (parent.type) {
    case 'LogicalExpression':
    case 'AssignmentPattern':
      return node === parent.right ? parent.left : undefined;
    case 'AssignmentExpression':
      return node === parent.right && LOGICAL_ASSIGNMENTS.has(parent.operator)
        ? parent.left
        : undefined;
    case 'ConditionalExpression':
      if (node === parent.test) return undefined;
      return node === parent.consequent ? parent.test : parent.consequent;
    case 'ForStatement':
      return node === parent.update ? (parent.test ?? parent.init) : undefined;
    default:
      return undefined;
  }
}

const findChain = (path: Path): AnyNode | undefined =>
  path.findLast(({ type }) => type === 'ChainExpression');

/** Whether a probe can go around `node` without breaking its syntax, or losing an inferred name. */
function canWrap(node: AnyNode, parent: AnyNode): boolean {
  if (node.type === 'SpreadElement') return false;
  const isNamed = parent.type === 'AssignmentPattern' || parent.type === 'AssignmentExpression';
  return !isNamed || !(isFunction(node) || node.type === 'ClassExpression');
}

const LISTS_OF_OPERANDS = new Set([
  'ArrayExpression',
  'BinaryExpression',
  'CallExpression',
  'ConditionalExpression',
  'LogicalExpression',
  'NewExpression',
]);

/** Give it a function's nodes in source order, each after its children. */
export class BranchFinder {
  readonly #sourceMap: BundleSourceMap;
  /** Where each branch so far ends in the bundle, and on which source line. */
  readonly #ends: { readonly end: number; readonly line: number }[] = [];

  constructor(sourceMap: BundleSourceMap) {
    this.#sourceMap = sourceMap;
  }

  #findEndLine(node: AnyNode): number {
    return this.#sourceMap.findEnd(node)?.line ?? 0;
  }

  #addBranch(line: number, last: AnyNode): LineRange | undefined {
    const lastLine = this.#findEndLine(last);
    if (line > lastLine) return undefined;
    this.#ends.push({ end: last.end, line: lastLine });
    return { line, lastLine };
  }

  /** Whether an earlier operand ends with a branch on `line`, which says nothing about this one. */
  #followsBranch(node: AnyNode, parent: AnyNode, line: number): boolean {
    const previous = this.#ends.findLast(({ end }) => end <= node.start);
    return (
      LISTS_OF_OPERANDS.has(parent.type) && previous?.line === line && previous.end > parent.start
    );
  }

  /**
   * Returns the lines that have run only if the last node of `path` has. A line that it shares with
   * the code before it isn't among them, unless that code may be skipped too.
   * @param line the node's first line
   * @param isCallback whether the node is the body of a short callback
   */
  findLines(path: Path, line: number, isCallback: boolean): LineRange | undefined {
    const [parent, node] = path.slice(-2) as [AnyNode, AnyNode];
    if (!canWrap(node, parent)) return undefined;
    if (parent.type === 'CallExpression' && parent.optional && node === parent.arguments[0])
      return this.#addBranch(this.#findEndLine(parent.callee) + 1, findChain(path) ?? parent);
    if (this.#followsBranch(node, parent, line)) return this.#addBranch(line, node);

    const guard = findGuard(node, parent);
    const guardLine = isCallback
      ? this.#sourceMap.findStart(parent)?.line
      : guard && this.#findEndLine(guard);
    return guardLine ? this.#addBranch(Math.max(line, guardLine + 1), node) : undefined;
  }

  /** If `path` ends at `a` in `a?.b.c`, returns the lines that run only if `a` exists. */
  findOptionalLines(path: Path): LineRange | undefined {
    const [parent, node] = path.slice(-2);
    const isOptional = parent?.type === 'MemberExpression' && parent.optional;
    if (!isOptional || node !== parent.object) return undefined;
    return this.#addBranch(this.#findEndLine(node) + 1, findChain(path) ?? parent);
  }
}
