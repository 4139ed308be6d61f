/** Reads a TypeScript file with a parser that the course's probes don't use. */
import { parseSync, type ESTree } from 'rolldown/utils';

/** A node of a file's syntax tree, with its place in the file. */
export type Part = {
  readonly node: ESTree.Node;
  readonly parent: Part | undefined;
  /** In source order, without types. */
  readonly children: Part[];
  readonly file: string;
  readonly text: string;
  readonly line: number;
  readonly lastLine: number;
};

/** The fields of a node that hold nothing that runs. */
const NOT_CODE = /^(type[A-Z].*|returnType|id|label|param|implements|quasis)$/;
const TYPE_DECLARATION = /^TS(.*Declar|Abstract|Index|Empty)|^Import|Specifier$/;
/** Parentheses, `x!`, `x as T` and the like, which have the value of what they contain. */
const TRANSPARENT = /^(Parenthesized|Chain|TS\w+)Expression$|^TSTypeAssertion$/;

/** An expression begins after any opening parentheses, and the comments that follow them. */
const OPENING = /^(?:[(\s]|\/\/.*)*/;

const isNode = (value: unknown): value is ESTree.Node =>
  typeof value === 'object' && value !== null && 'type' in value;

function listChildNodes(node: ESTree.Node): ESTree.Node[] {
  if (node.type === 'Property' && node.shorthand) return [node.value];
  return Object.entries(node)
    .flatMap(([field, value]): unknown => (NOT_CODE.test(field) ? [] : value))
    .filter(isNode)
    .filter(({ type }) => !TYPE_DECLARATION.test(type))
    .toSorted((a, b) => a.start - b.start);
}

/** Returns the part for the whole file. */
export function parseParts(file: string, source: string): Part {
  const lineEnds = [...source.matchAll(/\n/g)].map(({ index }) => index);
  const findLine = (offset: number): number => lineEnds.findLastIndex((end) => end < offset) + 2;
  function createPart(node: ESTree.Node, parent?: Part): Part {
    const text = source.slice(node.start, node.end);
    const isExpression = /(?<!Function)Expression$/.test(node.type);
    const part: Part = {
      node,
      parent,
      children: [],
      file,
      text,
      line: findLine(node.start + (isExpression ? (OPENING.exec(text)?.[0].length ?? 0) : 0)),
      lastLine: findLine(node.end),
    };
    part.children.push(...listChildNodes(node).map((child) => createPart(child, part)));
    return part;
  }
  const { program, errors } = parseSync(file, source);
  if (errors[0]) throw new SyntaxError(`${file}: ${errors[0].message}`);
  return createPart({ ...program, start: 0, end: source.length });
}

/** Lists a part and everything in it, in source order. */
export const listParts = (part: Part): Part[] => [part, ...part.children.flatMap(listParts)];

/** Lists the parts around a part, innermost first. */
export const listAncestors = ({ parent }: Part): Part[] =>
  parent ? [parent, ...listAncestors(parent)] : [];

/** Returns the child that a field of a part's node holds, such as `body`. */
export const findChild = (part: Part | undefined, field: string): Part | undefined =>
  part?.children.find(({ node }) => node === Reflect.get(part.node, field));

export const isTransparent = ({ node }: Part): boolean => TRANSPARENT.test(node.type);

/** Returns the expression inside any parentheses and type assertions. */
export const unwrap = (part: Part | undefined): Part | undefined =>
  part && isTransparent(part) ? unwrap(part.children[0]) : part;

/** Returns the part that uses an expression's value. */
export const findUser = (part: Part): Part | undefined =>
  listAncestors(part).find((ancestor) => !isTransparent(ancestor));

export const isFunction = ({ node }: Part): boolean =>
  /^(Arrow)?Function(Expression|Declaration)$/.test(node.type);

/** Whether this is an arrow function without braces. */
export const isShortFunction = ({ node }: Part): boolean =>
  node.type === 'ArrowFunctionExpression' && node.expression;

export const isLoop = ({ node }: Part): boolean => /^(For|While|DoWhile)/.test(node.type);

export const isStatement = ({ node }: Part): boolean =>
  /^(?!Block|Empty|Labeled)\w+Statement$|^VariableDeclaration$/.test(node.type);

/** Returns the name of the method that a part calls, such as `push`. */
export function findMethodName(part: Part | undefined): string | undefined {
  const callee = unwrap(findChild(part, 'callee'));
  return findChild(callee, 'property')?.text;
}

export const coversLine = ({ line, lastLine }: Part, wanted: number): boolean =>
  line <= wanted && wanted <= lastLine;
