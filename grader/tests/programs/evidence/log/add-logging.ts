/**
 * Makes a program report everything that it evaluates to a `Frame`. This edits the TypeScript
 * source, so it needs no source map.
 */
import {
  findChild,
  findUser,
  isFunction,
  isLoop,
  isShortFunction,
  isStatement,
  isTransparent,
  unwrap,
  type Part,
} from './parts.ts';

/** The global variable that holds the `Frame` for code outside of functions. */
export const TOP_FRAME = '$topFrame';

const isExpression = ({ node }: Part): boolean =>
  /^(?!TS|Parenthesized)\w+Expression$|^(Identifier|Literal|TemplateLiteral)$/.test(node.type);

/** Whether a part is a link of an optional chain, such as `a?.b` in `a?.b.c`. */
const isOptionalLink = (part: Part | undefined): boolean =>
  part !== undefined &&
  /^(Member|Call|TSNonNull)Expression$/.test(part.node.type) &&
  (Reflect.get(part.node, 'optional') === true || isOptionalLink(part.children[0]));

/** Whether a call around an expression would break the code, as on the left of an assignment. */
function mustStayBare(part: Part): boolean {
  const { parent } = part;
  if (!parent) return true;
  const { node } = parent;
  const isField = (field: string): boolean => findChild(parent, field) === part;
  if (node.type === 'ChainExpression') return true;
  if (isOptionalLink(part) && isOptionalLink(parent) && parent.children[0] === part) return true;
  if (isTransparent(parent)) return mustStayBare(parent);
  if ('computed' in node && (isField('key') || isField('property'))) return !node.computed;
  if (isFunction(parent)) return !isField('body');
  if (node.type === 'Property')
    return node.method || node.kind !== 'init' || parent.parent?.node.type === 'ObjectPattern';
  if (/^(Assignment|For)/.test(node.type)) return isField('left');
  if (node.type === 'UnaryExpression') return node.operator === 'delete';
  const isSyntax = /Pattern$|^(Rest|Update|Tagged|MethodDef|Meta|TSParam|Export)/.test(node.type);
  return isSyntax || isField('callee');
}

/** Whether the log has a step for a part whenever it runs. */
export function isLogged(part: Part): boolean {
  const { parent } = part;
  if (!parent || !isStatement(part)) return isExpression(part) && !mustStayBare(part);
  if (isLoop(parent)) return findChild(parent, 'body') === part;
  return !/^(Export|Labeled)/.test(parent.node.type);
}

function listParameterNames(part: Part): string[] {
  const { node } = part;
  if (node.type === 'Identifier') return node.name === 'this' ? [] : [node.name];
  const skipped = [findChild(part, 'right'), findChild(part, 'key')];
  const isShorthand = node.type === 'Property' && node.shorthand;
  const bound = part.children.filter((child) => isShorthand || !skipped.includes(child));
  return bound.flatMap(listParameterNames);
}

/** Returns the variable or the field of `this` that a part assigns, which is safe to read twice. */
function findPlainTarget(part: Part): string | undefined {
  if (!/^(Assignment|Update)Expression$/.test(part.node.type)) return undefined;
  const target = unwrap(part.children[0])?.text ?? '';
  return /^(this\.)?#?\w+$/.test(target) ? target : undefined;
}

/** Collects the parts of all files, which the logging calls refer to by their index. */
export class LoggingWriter {
  readonly parts: Part[] = [];

  #register(part: Part): number {
    return this.parts.push(part) - 1;
  }

  #logPart(part: Part, code: string): string {
    const id = this.#register(part);
    if (isStatement(part)) {
      const isInList = /^(Block|SwitchCase|Program|Static)/.test(part.parent?.node.type ?? '');
      return isInList ? `;$frame.begin(${id});${code}` : `{$frame.begin(${id});${code}}`;
    }
    const target = findPlainTarget(part);
    return target === undefined
      ? ` $frame.end($frame.begin(${id}),(${code}))`
      : ` $frame.endWrite($frame.begin(${id}),${target},(${code}),${target})`;
  }

  #logBody(func: Part, body: Part, code: string): string {
    const names = func.children.filter((child) => child !== body).flatMap(listParameterNames);
    const enter = `const $frame=$outer.enter(${this.#register(func)},{${names.join()}})`;
    const statements = isShortFunction(func) ? `return(${code})` : code;
    return `{const $outer=$frame;{${enter};try{${statements}}finally{$frame.leave()}}}`;
  }

  #write(part: Part): string {
    const { node, parent, text } = part;
    let code = '';
    let offset = 0;
    for (const child of part.children) {
      code += text.slice(offset, child.node.start - node.start) + this.#write(child);
      offset = child.node.end - node.start;
    }
    code += text.slice(offset);

    if (node.type === 'Property' && node.shorthand && findUser(part)?.node.type !== 'ObjectPattern')
      return `${text}:${code}`;
    // Without a semicolon, the next member could continue the call around a field's value.
    if (node.type === 'PropertyDefinition') return `${code};`;
    if (isLogged(part)) code = this.#logPart(part, code);
    if (!parent || findChild(parent, 'body') !== part) return code;
    if (isLoop(parent)) return `{$frame.beginIteration(${this.#register(parent)});${code}}`;
    return isFunction(parent) ? this.#logBody(parent, part, code) : code;
  }

  /** Returns a file's source with the calls added. */
  addLogging(file: Part): string {
    return `const $frame=${TOP_FRAME};${this.#write(file)}`;
  }
}
