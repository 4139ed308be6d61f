/**
 * Strips TypeScript types by replacing them with spaces. Unsupported syntax, such as an enum, is
 * left in place, so parsing the result as JavaScript will fail.
 */
import { tsPlugin } from '@sveltejs/acorn-typescript';
import { Parser } from 'acorn';
import { applyEdits, type TextEdit } from '../../../../util/apply-edits.ts';
import { UnsupportedSourceError } from './unsupported-source-error.ts';

/** The AST node fields that we use. The parser has no type definitions for TypeScript nodes. */
type TreeNode = {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly importKind?: string;
  readonly exportKind?: string;
  readonly declare?: boolean;
  readonly abstract?: boolean;
  readonly optional?: boolean;
  readonly definite?: boolean;
  readonly computed?: boolean;
  readonly body?: TreeNode | readonly TreeNode[];
  readonly params?: readonly TreeNode[];
  readonly implements?: readonly TreeNode[];
  readonly id?: TreeNode;
  readonly key?: TreeNode;
  readonly value?: TreeNode;
  readonly left?: TreeNode;
  readonly callee?: TreeNode;
  readonly parameter?: TreeNode;
  readonly expression?: TreeNode;
  readonly declaration?: TreeNode;
  readonly typeAnnotation?: TreeNode;
};

const TypeScriptParser = Parser.extend(tsPlugin());

const TYPES = /^TS(TypeAnnotation|TypeParameterDeclaration|TypeParameterInstantiation)$/;
const DECLARATIONS =
  /^TS(TypeAliasDeclaration|InterfaceDeclaration|DeclareFunction|DeclareMethod|IndexSignature)$/;
const CASTS = /^TS(As|Satisfies|NonNull)Expression$/;
const MEMBERS = /^(MethodDefinition|PropertyDefinition)$/;
const MODIFIERS = /\b(public|protected|private|readonly|override)\b/g;
const IS_MODIFIER = new RegExp(`^${MODIFIERS.source}$`);

/** Whether a statement or class member is type-only, and so produces no JavaScript. */
function isOnlyType(node: TreeNode): boolean {
  const { type, declare, abstract, importKind, exportKind, declaration, value } = node;
  if (declare || importKind === 'type' || exportKind === 'type' || DECLARATIONS.test(type))
    return true;
  if (MEMBERS.test(type)) return abstract === true || value?.type === 'TSDeclareMethod';
  return declaration ? isOnlyType(declaration) : false;
}

const isNode = (value: unknown): value is TreeNode =>
  typeof (value as TreeNode | null)?.type === 'string';

class TypeStripper {
  readonly edits: TextEdit[] = [];
  readonly #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  /** Replaces a range with spaces, keeping line breaks. `first` replaces its first character. */
  #blank(at: number, end: number, first = ' '): void {
    const text = first + this.#source.slice(at + 1, end).replaceAll(/[^\n]/g, ' ');
    this.edits.push({ at, end, text: this.#source[at] === '\n' ? `\n${text.slice(1)}` : text });
  }

  /** Blanks out each match of `pattern` within a range. */
  #blankMatches(pattern: RegExp, at: number, end: number): void {
    for (const { index, 0: text } of this.#source.slice(at, end).matchAll(pattern))
      this.#blank(at + index, at + index + text.length);
  }

  /** Blanks out a list item and its trailing comma. */
  #blankItem({ start, end }: TreeNode): void {
    this.#blank(start, end + (/^\s*,/.exec(this.#source.slice(end, end + 100))?.[0].length ?? 0));
  }

  visit(node: TreeNode): void {
    const { type, start, end } = node;
    const isType = TYPES.test(type) || isOnlyType(node);
    // Check for invalid syntax that the parser accepts, such as `f(a: b)` and `Map<A, >`.
    const hasLastComma =
      isType &&
      !type.endsWith('ParameterDeclaration') &&
      /,\s*>/.test(this.#source.slice(start, end));
    if (hasLastComma || type === 'TSTypeCastExpression')
      throw new UnsupportedSourceError('a type looks wrong');
    if (isType && type.endsWith('Specifier')) return this.#blankItem(node);
    if (isType) return this.#blank(start, end, TYPES.test(type) ? ' ' : ';');
    if (CASTS.test(type) && node.expression) return this.#stripCast(node, node.expression);
    if (type === 'ArrowFunctionExpression' && /^<[^>]*\n/.test(this.#source.slice(start, end)))
      throw new UnsupportedSourceError('a line break would end a return statement');
    if (type.startsWith('Class') && node.id !== undefined) this.#stripClass(node);
    if (MEMBERS.test(type) && node.key) this.#stripMember(node, node.key);
    if (type === 'VariableDeclarator' && node.definite && node.id) this.#blankMark(node.id);
    for (const [name, value] of Object.entries(node))
      for (const child of [value].flat().filter(isNode))
        if (name === 'params') this.#stripParameter(child);
        else if (name !== 'implements') this.visit(child);
  }

  /** Blanks out the `?` or `!` between a name and its type. */
  #blankMark({ start, end, typeAnnotation }: TreeNode): void {
    this.#blankMatches(/[?!]/g, start, typeAnnotation?.start ?? end);
  }

  #stripParameter(node: TreeNode): void {
    const { parameter = node } = node;
    if (parameter.name === 'this') return this.#blankItem(node);
    this.#blankMatches(MODIFIERS, node.start, parameter.start);
    if (parameter.type === 'Identifier' && parameter.optional) this.#blankMark(parameter);
    this.visit(parameter);
  }

  #stripCast({ end }: TreeNode, expression: TreeNode): void {
    // Removing a cast can change operator precedence, or join the next line to this statement.
    if (
      /^[^\S\n]*\n\s*[([`]/.test(this.#source.slice(end, end + 200)) ||
      expression.type === 'BinaryExpression'
    )
      throw new UnsupportedSourceError(
        'without its type, an expression may be read in another way',
      );
    this.visit(expression);
    this.#blank(expression.end, end);
  }

  #stripMember({ start, optional, definite, computed }: TreeNode, key: TreeNode): void {
    // The parser treats a modifier at the end of a line as a field name, but esbuild may not.
    if (!computed && IS_MODIFIER.test(key.name ?? ''))
      throw new UnsupportedSourceError('a member has the name of a modifier');
    // Insert a semicolon before the member. Once its modifiers are removed, it could start with `[`
    // or `*` and be parsed as a continuation of the previous field.
    this.edits.push({ at: start, text: ';' });
    this.#blankMatches(MODIFIERS, start, key.start);
    const mark = key.end + (computed ? 1 : 0);
    if (optional || definite) this.#blankMatches(/[?!]/g, mark, mark + 1);
  }

  #stripClass(node: TreeNode): void {
    const body = node.body as TreeNode;
    if (node.abstract) this.#blankMatches(/^abstract/g, node.start, body.start);
    const [first] = node.implements ?? [];
    if (first) this.#blank(this.#source.lastIndexOf('implements', first.start - 1), body.start);
    for (const { value } of body.body as readonly TreeNode[]) {
      const properties = value?.params?.filter(({ type }) => type === 'TSParameterProperty') ?? [];
      const names = properties.map(({ parameter }) => (parameter?.left ?? parameter)?.name);
      if (!value || names.length === 0) continue;
      this.edits.push({ at: body.start + 1, text: names.map((name) => `${name};`).join('') });
      const text = names.map((name) => `;this.${name} = ${name};`).join('');
      this.edits.push({ at: findOffsetAfterSuper(value.body as TreeNode, this.#source), text });
    }
  }
}

/** Returns the first offset in a constructor's body at which `this` can be used. */
function findOffsetAfterSuper(block: TreeNode, source: string): number {
  const call = (block.body as readonly TreeNode[]).find(
    ({ expression }) => expression?.callee?.type === 'Super',
  );
  if (!call && /\bsuper\b/.test(source.slice(block.start, block.end)))
    throw new UnsupportedSourceError('a constructor calls super within another statement');
  return call?.end ?? block.start + 1;
}

/** @throws UnsupportedSourceError or a parse error */
export function stripTypes(source: string): string {
  const options = {
    ecmaVersion: 2023,
    sourceType: 'module',
    preserveParens: true,
    locations: true,
  } as const;
  const stripper = new TypeStripper(source);
  stripper.visit(TypeScriptParser.parse(source, options) as unknown as TreeNode);
  return applyEdits(source, stripper.edits);
}
