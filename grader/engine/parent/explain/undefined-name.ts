/**
 * Recognizes a call of a name that was never declared or imported. In the sandbox, such a name
 * reads as `undefined`, so the JavaScript engine only says that it "is not a function".
 */
import { parse, type AnyNode } from 'acorn';
import { ancestor, type AncestorVisitors } from 'acorn-walk';
import { NO_THROW } from '../../../kit/monitor.ts';
import type { GradedScenario } from '../score/score.ts';
import { shownRun } from '../score/shown-run.ts';

const NOT_CALLABLE = /TypeError: ([\w$]+) is not a (?:function|constructor)\b/;

const isScope = ({ type }: AnyNode): boolean => type === 'Program' || type.includes('Function');

/** Whether `name` is called somewhere that none of the enclosing functions declares it. */
function isCalledUndeclared(code: string, name: string): boolean {
  const scopes = new Set<AnyNode | undefined>();
  const calls: AnyNode[][] = [];
  const noteCall = ({ callee }: { callee: AnyNode }, _state: unknown, path: AnyNode[]): void => {
    if (callee.type === 'Identifier' && callee.name === name) calls.push([...path]);
  };
  // acorn-walk gives this type to every name that is bound, but its typings don't list it.
  const VariablePattern = (node: AnyNode, _state: unknown, path: AnyNode[]): void => {
    if (node.type !== 'Identifier' || node.name !== name) return;
    const parent = path.at(-2);
    const isFunctionName = parent?.type === 'FunctionDeclaration' && parent.id === node;
    scopes.add(path.slice(0, isFunctionName ? -2 : -1).findLast(isScope));
  };
  const visitors = { CallExpression: noteCall, NewExpression: noteCall, VariablePattern };
  try {
    ancestor(parse(code, { ecmaVersion: 'latest' }), visitors as AncestorVisitors<unknown>);
  } catch {
    return false; // The code may be nested too deeply for the parser.
  }
  return calls.some((path) => !path.some((node) => scopes.has(node)));
}

/** Sets the failure's `undefinedName`, if it has one. @param code the bundle that threw */
export function withUndefinedName(graded: GradedScenario, code: string): GradedScenario {
  const { failure } = graded;
  const violation = failure && shownRun(failure)?.violation;
  const name = violation?.rule === NO_THROW ? NOT_CALLABLE.exec(violation.text)?.[1] : undefined;
  if (!failure || !name || name in globalThis || !isCalledUndeclared(code, name)) return graded;
  return { ...graded, failure: { ...failure, undefinedName: name } };
}
