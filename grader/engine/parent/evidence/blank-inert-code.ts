/** Blanks out the code that can't affect a run: comments, prints and types. */
import { tsPlugin } from '@sveltejs/acorn-typescript';
import { Parser, type AnyNode, type Comment } from 'acorn';

type Span = { readonly start: number; readonly end: number };

/** A file's nodes, outermost first. They include TypeScript's, for which acorn has no types. */
type ParsedFile = { readonly nodes: readonly AnyNode[]; readonly comments: readonly Span[] };

const TypeScriptParser = Parser.extend(tsPlugin());

const TYPES = new Set([
  'TSTypeAnnotation',
  'TSTypeParameterDeclaration',
  'TSTypeParameterInstantiation',
  'TSTypeAliasDeclaration',
  'TSInterfaceDeclaration',
]);
const CASTS = new Set(['TSAsExpression', 'TSSatisfiesExpression', 'TSNonNullExpression']);

const isNode = (value: unknown): value is AnyNode =>
  typeof (value as AnyNode | null)?.type === 'string';

const listNodes = (node: AnyNode): AnyNode[] => [
  node,
  ...Object.values(node).flat().filter(isNode).flatMap(listNodes),
];

/** A file that doesn't parse, such as a draft that nothing imports, has nothing to blank. */
function parseFile(text: string): ParsedFile {
  const comments: Comment[] = [];
  const options = { ecmaVersion: 'latest', sourceType: 'module', locations: true } as const;
  try {
    const tree = TypeScriptParser.parse(text, { ...options, onComment: comments });
    return { nodes: listNodes(tree), comments };
  } catch {
    return { nodes: [], comments: [] };
  }
}

/** Returns the last name in an expression such as `this.env`. */
function readName(node: AnyNode | null | undefined): string | undefined {
  if (node?.type === 'MemberExpression') return node.computed ? undefined : readName(node.property);
  return node?.type === 'Identifier' || node?.type === 'PrivateIdentifier' ? node.name : undefined;
}

/**
 * Whether code does nothing but print. That includes an `if` that guards nothing else.
 * @param printers the names of the student's own functions for printing
 */
function isPrint(node: AnyNode, printers: ReadonlySet<string | undefined>): boolean {
  if (node.type === 'ExpressionStatement') return isPrint(node.expression, printers);
  if (node.type === 'IfStatement') return !node.alternate && isPrint(node.consequent, printers);
  if (node.type === 'BlockStatement')
    return node.body.length > 0 && node.body.every((statement) => isPrint(statement, printers));
  if (node.type !== 'CallExpression') return false;
  const name = readName(node.callee);
  const owner = node.callee.type === 'MemberExpression' ? readName(node.callee.object) : undefined;
  return owner === 'console' || (owner === 'env' && name === 'trace') || printers.has(name);
}

/** Whether a statement may precede the print in a function such as `debug`. */
function isPreparation(node: AnyNode): boolean {
  if (node.type === 'VariableDeclaration') return node.kind === 'const';
  const guarded = node.type === 'IfStatement' && !node.alternate ? node.consequent : undefined;
  const first = guarded?.type === 'BlockStatement' ? guarded.body[0] : guarded;
  return first?.type === 'ReturnStatement' && !first.argument;
}

/** If a node defines a function or a method, returns its name and its statements. */
function readFunction(node: AnyNode): { name: string; statements: AnyNode[] } | undefined {
  const name = readName('key' in node ? node.key : 'id' in node ? node.id : undefined);
  const func = node.type === 'VariableDeclarator' ? node.init : 'key' in node ? node.value : node;
  if (name === undefined || !func || !('params' in func) || !func.body) return undefined;
  return { name, statements: func.body.type === 'BlockStatement' ? func.body.body : [func.body] };
}

/** Finds the functions that do nothing but print, even if they do so through one another. */
function findPrinters(nodes: readonly AnyNode[]): Set<string> {
  const functions = nodes.flatMap((node) => readFunction(node) ?? []);
  const printers = new Set<string>();
  for (let known = -1; known < printers.size;) {
    known = printers.size;
    for (const { name, statements } of functions) {
      const rest = statements.filter((statement) => !isPreparation(statement));
      if (rest.length > 0 && rest.every((statement) => isPrint(statement, printers)))
        printers.add(name);
    }
  }
  return printers;
}

function listInertSpans(node: AnyNode, printers: ReadonlySet<string>): Span[] {
  if (TYPES.has(node.type) || isPrint(node, printers)) return [node];
  if (CASTS.has(node.type) && 'expression' in node && isNode(node.expression))
    return [{ start: node.expression.end, end: node.end }];
  // The `?` of an optional parameter.
  const isOptional = node.type === 'Identifier' && 'optional' in node;
  return isOptional ? [{ start: node.start + node.name.length, end: node.end }] : [];
}

function blankSpans(text: string, spans: readonly Span[]): string {
  const characters = text.split('');
  for (const { start, end } of spans)
    for (let i = start; i < end; i++) if (text[i]?.trim()) characters[i] = ' ';
  return characters.join('');
}

/** Returns a program's files in the same order, with every line in its place. */
export function blankInertCode(texts: readonly string[]): string[] {
  const files = texts.map(parseFile);
  const printers = findPrinters(files.flatMap(({ nodes }) => nodes));
  return files.map(({ nodes, comments }, i) =>
    blankSpans(texts[i] ?? '', [
      ...comments,
      ...nodes.flatMap((node) => listInertSpans(node, printers)),
    ]),
  );
}
