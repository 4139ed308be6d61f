/**
 * Instruments a program's loops and functions so that they periodically call the host, which checks
 * for hangs and runaway allocation. This is needed because web workers have no debugger and no
 * memory limit. Line numbers are preserved.
 */
import { parse, type AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import { MUTATING_METHODS } from '../../../../engine/host/probes/mutating-methods.ts';
import { applyEdits, type TextEdit } from '../../../../util/apply-edits.ts';

/** The number of loop iterations and function calls between checks by the host. */
const MARKS_PER_CHECK = 64;

/**
 * `$$entry` counts `target[key] = …`, and `$$member` counts `target.set(key, …)` and
 * `target.add(key)`, unless the key already exists. Checking that evaluates `target` twice, so it
 * starts only when the host reports an unusually busy event.
 */
const PROLOGUE = `
  var $$result, $$isBusy, $$marks = 0, $$growth = 0, $$look = require("#harness").lookAtProgram;
  var $$mark = () => { $$marks = ${MARKS_PER_CHECK}; $$isBusy = $$look($$growth); $$growth = 0; };
  var $$hasOwn = Object.hasOwn, $$Map = Map, $$Set = Set;
  var $$entry = (target, key) =>
    (target && typeof key !== "object" && $$hasOwn(target, key) || ++$$growth, key);
  var $$member = (target, key) =>
    ((target instanceof $$Map || target instanceof $$Set) && target.has(key) || ++$$growth, key);
`.replaceAll('\n', '');
const MARK = '--$$marks < 0 && $$mark()';
const GROWTH = '++$$growth';

const PROMISE_METHODS: ReadonlySet<string> = new Set(['then', 'catch', 'finally']);

function findMethodName(node: AnyNode): string {
  const callee = node.type === 'CallExpression' ? node.callee : undefined;
  const name = callee?.type === 'MemberExpression' && callee.property;
  return name && name.type === 'Identifier' ? name.name : '';
}

const isText = (node: AnyNode): boolean =>
  node.type === 'TemplateLiteral' ||
  (node.type === 'Literal' && typeof node.value === 'string') ||
  (node.type === 'BinaryExpression' && (isText(node.left) || isText(node.right)));

/**
 * Detects code that may grow a collection or string, and returns the subexpression to instrument.
 * For example, returns `x` for `list.push(x)`.
 */
function findGrowth(node: AnyNode): AnyNode | undefined {
  if (node.type === 'CallExpression' && MUTATING_METHODS.get(findMethodName(node))?.mayGrow) {
    const [first] = node.arguments;
    return first?.type === 'SpreadElement' ? first.argument : first;
  }
  if (node.type !== 'AssignmentExpression') return undefined;
  const { left, operator, right } = node;
  if (operator === '+=') return isText(right) ? right : undefined;
  const isEntry = operator === '=' && left.type === 'MemberExpression' && left.computed;
  return isEntry ? left.property : undefined;
}

/** Code to insert before and after an AST node. */
type Wrapping = readonly [node: AnyNode, before: string, after: string];

/** Whether an expression has no calls or assignments, so that it can be evaluated twice. */
function isRepeatable(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return [node.object, node.property].every(isRepeatable);
  if (node.type === 'BinaryExpression') return [node.left, node.right].every(isRepeatable);
  return /^(Identifier|PrivateIdentifier|Literal|ThisExpression)$/.test(node.type);
}

/** For a write that may replace an existing key, returns its `target[key]` or `target.set`. */
function findKeyedWrite(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression' && node.operator === '=') return node.left;
  if (node.type !== 'CallExpression' || node.arguments[0]?.type === 'SpreadElement')
    return undefined;
  return node.callee;
}

/** @param grown the result of `findGrowth(node)` */
function countGrowth(node: AnyNode, grown: AnyNode, code: string): Wrapping {
  const write = findKeyedWrite(node);
  if (write?.type === 'MemberExpression' && isRepeatable(write.object)) {
    const target = code.slice(write.object.start, write.object.end);
    const count = node.type === 'CallExpression' ? '$$member' : '$$entry';
    // Copying a line break would change the line numbers.
    if (!target.includes('\n')) return [grown, `${count}($$isBusy && (${target}), (`, '))'];
  }
  return [grown, `(${GROWTH}, `, ')'];
}

function listWrappings(node: AnyNode, code: string): Wrapping[] {
  if (/^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type))
    return [[(node as { body: AnyNode }).body, `{${MARK};`, '}']];
  const grown = findGrowth(node);
  if (grown) return [countGrowth(node, grown, code)];
  // Instrument arrow functions that create promises. They can build an infinite promise chain even
  // though each call returns.
  if (node.type === 'ArrowFunctionExpression' && node.expression)
    return node.async || PROMISE_METHODS.has(findMethodName(node.body))
      ? [[node.body, `(${GROWTH}, ${MARK}, `, ')']]
      : [];
  return [];
}

/**
 * Turns a tail call into an ordinary call by assigning its result to a variable. A tail call would
 * remove the caller from stack traces.
 */
function preventTailCall(node: AnyNode): Wrapping[] {
  const result =
    (node.type === 'ReturnStatement' && node.argument) ||
    (node.type === 'ArrowFunctionExpression' && node.body);
  return result && /^(Call|Chain|Conditional|Logical|Sequence|TaggedTemplate)/.test(result.type)
    ? [[result, '($$result = (', '))']]
    : [];
}

/** Returns the code unchanged if it doesn't parse, so that the host reports the syntax error. */
export function instrumentProgram(code: string, hasTailCalls = false): string {
  const opening: TextEdit[] = [];
  const closing: TextEdit[] = [];
  const visit = (node: AnyNode): void => {
    const body = node.type.includes('Function') && (node as { body: AnyNode }).body;
    // Async calls count toward the memory growth limit. Each call allocates a promise, and runaway
    // recursion keeps all of those promises alive.
    const mark = (node as { async?: boolean }).async ? `${GROWTH}, ${MARK}` : MARK;
    if (body && body.type === 'BlockStatement')
      opening.push({ at: body.start + 1, text: `${mark};` });
    const wrappings = [
      ...(hasTailCalls ? preventTailCall(node) : []),
      ...listWrappings(node, code),
    ];
    for (const [{ start, end }, before, after] of wrappings) {
      opening.push({ at: start, text: before });
      closing.push({ at: end, text: after });
    }
  };
  try {
    full(parse(code, { ecmaVersion: 'latest' }), visit);
  } catch {
    return code;
  }
  // Inner nodes were visited first. Reverse the opening edits so that wrappers that start at the
  // same offset nest correctly.
  return PROLOGUE + applyEdits(code, [...closing, ...opening.toReversed()]);
}
