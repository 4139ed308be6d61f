import { parse, type AnyNode, type Token } from 'acorn';
import { fullAncestor } from 'acorn-walk';

/** Functions whose string arguments are messages, never property names. */
const MESSAGE_FUNCTION = /^(trace|log|debug|info|warn|error|assert|ok|todo|\w*Error)$/;

/** Returns `x` for `x`, `a.x`, `"x"` and `(0, a.x)`. */
function readName(node: AnyNode | undefined): string | undefined {
  if (node?.type === 'MemberExpression') return readName(node.property);
  if (node?.type === 'SequenceExpression') return readName(node.expressions.at(-1));
  if (node?.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.raw).join();
  if (node?.type === 'Literal') return String(node.value);
  return node?.type === 'Identifier' ? node.name : undefined;
}

/** Returns the target and the value of a declaration, property or assignment. */
function readBinding(node: AnyNode): [AnyNode?, (AnyNode | null | undefined)?] {
  if (node.type === 'AssignmentExpression') return [node.left, node.right];
  if (node.type === 'VariableDeclarator') return [node.id, node.init];
  if (node.type === 'FunctionDeclaration' && node.id) return [node.id, node];
  return 'key' in node ? [node.key, node.value] : [];
}

/** Lists the expressions that a node may turn into property names, as `defineProperty` does. */
function listDynamicKeys(node: AnyNode, ancestors: readonly AnyNode[]): (AnyNode | null)[] {
  if (node.type === 'ArrayExpression') return node.elements;
  if ('callee' in node)
    return MESSAGE_FUNCTION.test(readName(node.callee) ?? '') ? [] : node.arguments;
  if (node.type !== 'Literal') return [];
  return ancestors.some((one) => 'callee' in one && readName(one.callee) === 'Proxy') ? [node] : [];
}

/**
 * Tells a bundle's code from its comments and strings. If the bundle doesn't parse, for example
 * because of an invalid regular expression, all of it counts as code and it defines no functions.
 */
export class BundleSyntax {
  readonly #tokens: Token[] = [];
  readonly #bindings: { node: AnyNode; target: AnyNode; value: AnyNode }[] = [];
  readonly #dynamicKeys: AnyNode[] = [];

  constructor(code: string) {
    try {
      const tree = parse(code, { ecmaVersion: 'latest', onToken: this.#tokens });
      fullAncestor(tree, (node, _, ancestors) => {
        const [target, value] = readBinding(node);
        if (target && value) this.#bindings.push({ node, target, value });
        for (const key of listDynamicKeys(node, ancestors)) if (key) this.#dynamicKeys.push(key);
      });
    } catch {
      this.#tokens.length = 0;
    }
  }

  isInIdentifier(offset: number): boolean {
    const token = this.#tokens.find(({ end }) => end > offset);
    return !token || (token.start <= offset && token.type.label === 'name');
  }

  /** Whether a value is a number, or a name that is assigned a number and never a function. */
  #isNumber(value: AnyNode, seen = new Set<string>()): boolean {
    if (value.type === 'Literal') return typeof value.value === 'number';
    const name = readName(value);
    if (value.type === 'BinaryExpression' || name === 'length') return true;
    if (name === undefined || seen.has(name)) return false;
    seen.add(name);
    const assigned = this.#bindings.filter(({ target }) => readName(target) === name);
    if (assigned.some((one) => /Function/.test(one.value.type))) return false;
    return assigned.some((one) => this.#isNumber(one.value, seen));
  }

  /** Returns the offsets of the code that may define a function or method with this name. */
  findDefinitions(name: string): number[] {
    const isString = (node: AnyNode) => node.type.endsWith('Literal') && readName(node) === name;
    const constants = this.#bindings
      .filter(({ value }) => isString(value))
      .flatMap(({ target }) => readName(target) ?? []);
    const isKey = (node: AnyNode) => isString(node) || constants.includes(readName(node) ?? '');
    const definitions = this.#bindings.filter(({ node, target, value }) => {
      if (/Literal|Unary/.test(value.type) || readName(value) === 'undefined') return false;
      const member = 'key' in node ? node : target;
      if (!('computed' in member)) return readName(target) === name && /Function/.test(value.type);
      if (!member.computed) return readName(target) === name;
      return isKey(member.type === 'MemberExpression' ? member.property : target);
    });
    const functions = definitions.filter(({ value }) => !this.#isNumber(value));
    const keys = [...functions.map(({ target }) => target), ...this.#dynamicKeys.filter(isKey)];
    return keys.map(({ start }) => start);
  }
}
