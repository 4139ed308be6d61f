/** Reads from a function's syntax tree what each of its lines does, for choosing lines to show. */
import type { AnyNode, BinaryExpression, CallExpression } from 'acorn';
import type { CodeFunction, LineFacts } from '../../protocol/recording.ts';
import type { BundleSourceMap } from './bundle-source-map.ts';
import { isComparison } from './code-probes.ts';
import {
  isFunction,
  isUndefined,
  readKey,
  readOwnField,
  toSourceName,
  type Path,
} from './syntax.ts';

const ARITHMETIC = new Set(['+', '-', '*', '/', '%', '**', '^']);
const COMPUTING_METHODS = new Set([
  'at',
  'every',
  'filter',
  'find',
  'findIndex',
  'findLast',
  'findLastIndex',
  'has',
  'includes',
  'reduce',
  'slice',
  'some',
  'sort',
  'stringify',
  'toSorted',
  'with',
]);

/** Whether an expression is a call, or uses one's result, as in `load() ?? initial`. */
function beginsWithCall(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return beginsWithCall(node.object);
  return node.type === 'LogicalExpression'
    ? beginsWithCall(node.left)
    : node.type === 'CallExpression';
}

/** Whether an operation does arithmetic, fills in a template, or searches a collection. */
function isComputation(node: AnyNode): boolean {
  switch (node.type) {
    case 'BinaryExpression':
    case 'UnaryExpression':
      return ARITHMETIC.has(node.operator);
    case 'AssignmentExpression':
      return ARITHMETIC.has(node.operator.slice(0, -1));
    case 'TemplateLiteral':
      return node.expressions.length > 0;
    case 'MemberExpression':
      return readKey(node.object) === 'Math';
    case 'CallExpression':
      return (
        (node.callee.type === 'MemberExpression' &&
          COMPUTING_METHODS.has(readKey(node.callee) ?? '')) ||
        node.arguments.some(beginsWithCall)
      );
    default:
      return node.type === 'UpdateExpression';
  }
}

const isKindOrAbsence = (node: AnyNode): boolean =>
  isUndefined(node) ||
  (node.type === 'Literal' && (node.value === null || typeof node.value === 'string'));

/** A test that only asks for a kind, or whether something exists, doesn't count. */
const comparesValues = ({ operator, left, right }: BinaryExpression): boolean =>
  isComparison(operator) && !isKindOrAbsence(left) && !isKindOrAbsence(right);

/** Whether a call has only plain arguments, and is all that its block or function does. */
function isForwarding(call: CallExpression, path: Path): boolean {
  const [outer, user] = path
    .filter((node) => node !== call && node.type !== 'AwaitExpression')
    .slice(-2);
  if (!outer || !user) return false;
  const isStatement = user.type === 'ExpressionStatement' || user.type === 'ReturnStatement';
  const isAlone = outer.type === 'BlockStatement' && outer.body.length === 1;
  const isWhole = isFunction(user) || (isStatement && isAlone);
  return isWhole && call.arguments.every(({ type }) => type === 'Identifier' || type === 'Literal');
}

export class LineFactsReader {
  readonly #sourceMap: BundleSourceMap;
  readonly #facts = new Map<CodeFunction, Map<number, LineFacts>>();

  constructor(sourceMap: BundleSourceMap) {
    this.#sourceMap = sourceMap;
  }

  /** Returns a function's `facts`. Its first line always counts as code. */
  list(func: CodeFunction): (LineFacts | null)[] {
    const byLine = this.#facts.get(func);
    return func.lines.map((_, i) => byLine?.get(func.first + i) ?? (i === 0 ? {} : null));
  }

  /** Returns the line of an operator, or of the name of a field or a method. */
  #findOwnLine(node: AnyNode): number | undefined {
    if (node.type === 'BinaryExpression') return this.#sourceMap.findEnd(node.left)?.line;
    if (node.type === 'CallExpression') return this.#findOwnLine(node.callee);
    return this.#sourceMap.findStart(node.type === 'MemberExpression' ? node.property : node)?.line;
  }

  /** Lists the lines of a template's text, or of a keyword such as `else`, where no node begins. */
  #listInnerLines(node: AnyNode): number[] {
    const map = this.#sourceMap;
    const listBetween = (from = 0, to = 0): number[] =>
      Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);
    if (node.type === 'IfStatement' && node.alternate)
      return listBetween(map.findEnd(node.consequent)?.line, map.findStart(node.alternate)?.line);
    if (node.type === 'DoWhileStatement')
      return listBetween(map.findEnd(node.body)?.line, map.findStart(node.test)?.line);
    if (node.type === 'TryStatement' && node.finalizer) {
      const before = node.handler ?? node.block;
      return listBetween(map.findEnd(before)?.line, map.findStart(node.finalizer)?.line);
    }
    if (node.type !== 'TemplateLiteral') return [];
    return listBetween(map.findStart(node)?.line, map.findEnd(node)?.line);
  }

  /** Notes what the last node of `path` does. It begins on `line` of `func`. */
  visit(func: CodeFunction, line: number, path: Path): void {
    const node = path.at(-1) as AnyNode;
    const byLine = this.#facts.get(func) ?? new Map<number, LineFacts>();
    this.#facts.set(func, byLine);
    for (const codeLine of [line, ...this.#listInnerLines(node)])
      if (!byLine.has(codeLine)) byLine.set(codeLine, {});

    const ownLine = this.#findOwnLine(node) ?? line;
    const facts = { ...byLine.get(ownLine) };
    if (isComputation(node)) facts.computes = true;
    if (node.type === 'BinaryExpression' && comparesValues(node)) facts.compares = true;
    const field = readOwnField(node);
    if (field !== undefined) facts.fields = [...(facts.fields ?? []), field];
    const callee = node.type === 'CallExpression' ? readKey(node.callee) : undefined;
    if (node.type === 'CallExpression' && callee !== undefined) {
      const name = toSourceName(callee, func.lines);
      facts.callees = [...(facts.callees ?? []), name];
      if (isForwarding(node, path)) facts.forwardsTo = name;
    }
    byLine.set(ownLine, facts);
  }
}
