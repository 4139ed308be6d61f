/** Converts a TypeScript module to a JavaScript function body, preserving line numbers. */
import { parse, type AnyNode, type Identifier, type Literal, type Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { analyze } from 'eslint-scope';
import { applyEdits, type TextEdit } from '../../../../util/apply-edits.ts';
import { UnsupportedSourceError } from './unsupported-source-error.ts';
import { stripTypes } from './strip-types.ts';

/** An imported binding. `name` is the exported name, or undefined for a namespace import. */
export type ImportedName = { readonly local: string; readonly name?: string };

export type ModuleImport = {
  readonly path: string;
  readonly names: readonly ImportedName[];
  /** Set for `export * from`. */
  readonly isStarExport?: true;
};

export type SourceModule = {
  readonly code: string;
  readonly imports: readonly ModuleImport[];
  /** Maps each exported name to its local variable. */
  readonly exports: ReadonlyMap<string, string>;
};

/** Matches a shebang, or a line break that we would miscount because we split only on `\n`. */
const MISREAD_TEXT = /^#!|\r(?!\n)|[\u2028\u2029]/;
/** Globals that make esbuild treat a file as CommonJS, or that defeat its static analysis. */
const MODULE_GLOBALS: ReadonlySet<string> = new Set(['require', 'module', 'exports', 'eval']);
/** The prefix for variables that the linker generates. */
export const LINKER_PREFIX = '$linked';

/**
 * Throws on CommonJS globals, on assignments to constants or imports (which esbuild rejects), and
 * on reassigned exports, since this bundler doesn't support live bindings.
 */
function assertVariables(tree: Program, exported: ReadonlySet<string>): void {
  const { scopes, globalScope } = analyze(tree as never, {
    ecmaVersion: 2023,
    sourceType: 'module',
  });
  if (globalScope?.through.some(({ identifier }) => MODULE_GLOBALS.has(identifier.name)))
    throw new UnsupportedSourceError('it uses a variable of CommonJS');
  for (const { name, defs, references, scope } of scopes.flatMap(({ variables }) => variables)) {
    if (!references.some((reference) => reference.isWrite() && !reference.init)) continue;
    const isFixed = defs.some(({ type, parent }) =>
      type === 'Variable' ? parent.kind === 'const' : type !== 'Parameter',
    );
    if (isFixed || (scope.type === 'module' && exported.has(name)))
      throw new UnsupportedSourceError(`it assigns to ${name}`);
  }
}

function findWriteTarget(node: AnyNode): AnyNode | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  const isDelete = node.type === 'UnaryExpression' && node.operator === 'delete';
  return isDelete || node.type === 'UpdateExpression' ? node.argument : undefined;
}

function assertExpressions(tree: Program, namespaceImports: ReadonlySet<string>): void {
  fullAncestor(tree, (node, _, ancestors) => {
    const isAwait =
      node.type === 'AwaitExpression' || (node.type === 'ForOfStatement' && node.await);
    if (isAwait && !ancestors.some(({ type }) => type.includes('Function')))
      throw new UnsupportedSourceError('it waits outside of a function');
    if (node.type === 'MetaProperty' && node.meta.name === 'import')
      throw new UnsupportedSourceError('it reads import.meta');
    const target = findWriteTarget(node);
    const owner = target?.type === 'MemberExpression' && target.object;
    if (owner && owner.type === 'Identifier' && namespaceImports.has(owner.name))
      throw new UnsupportedSourceError(`it changes the module ${owner.name}`);
  });
}

const nameOf = (node: Identifier | Literal): string =>
  node.type === 'Identifier' ? node.name : String(node.value);

function listDeclaredNames(node: AnyNode | null | undefined): string[] {
  if (!node) return [];
  if (node.type === 'Identifier') return [node.name];
  if (node.type === 'VariableDeclaration') return node.declarations.flatMap(listDeclaredNames);
  if (node.type === 'ObjectPattern') return node.properties.flatMap(listDeclaredNames);
  if (node.type === 'ArrayPattern') return node.elements.flatMap(listDeclaredNames);
  if (node.type === 'Property') return listDeclaredNames(node.value);
  if (node.type === 'RestElement') return listDeclaredNames(node.argument);
  if (node.type === 'AssignmentPattern') return listDeclaredNames(node.left);
  return listDeclaredNames('id' in node ? node.id : undefined);
}

/** Collects a module's imports and exports, and the edits that remove them from its source. */
class ModuleReader {
  readonly imports: ModuleImport[] = [];
  readonly exports = new Map<string, string>();
  readonly edits: TextEdit[] = [];
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  read(node: AnyNode): void {
    if (node.type === 'ExportDefaultDeclaration')
      throw new UnsupportedSourceError('it has a default export');
    if (node.type === 'ImportDeclaration') {
      const names = node.specifiers.map((one): ImportedName => {
        const local = one.local.name;
        if (one.type === 'ImportNamespaceSpecifier') return { local };
        return { local, name: one.type === 'ImportSpecifier' ? nameOf(one.imported) : 'default' };
      });
      this.imports.push({ path: nameOf(node.source), names });
    } else if (node.type === 'ExportAllDeclaration') {
      const path = nameOf(node.source);
      if (!node.exported) this.imports.push({ path, names: [], isStarExport: true });
      else this.imports.push({ path, names: [{ local: this.#reexport(node.exported) }] });
    } else if (node.type !== 'ExportNamedDeclaration') return this.#declareAsVariable(node);
    else if (node.declaration) {
      for (const name of listDeclaredNames(node.declaration)) this.exports.set(name, name);
      this.#remove(node.start, node.declaration.start);
      return this.#declareAsVariable(node.declaration);
    } else if (node.source) {
      const names = node.specifiers.map(({ local, exported }) => ({
        local: this.#reexport(exported),
        name: nameOf(local),
      }));
      this.imports.push({ path: nameOf(node.source), names });
    } else
      for (const one of node.specifiers) this.exports.set(nameOf(one.exported), nameOf(one.local));
    this.#remove(node.start, node.end);
  }

  /** Registers a re-export, and returns the name of the variable that will hold it. */
  #reexport(exported: Identifier | Literal): string {
    const local = `${LINKER_PREFIX}Export${this.exports.size}`;
    this.exports.set(nameOf(exported), local);
    return local;
  }

  #remove(at: number, end: number): void {
    this.edits.push({ at, end, text: `;${this.#text.slice(at, end).replaceAll(/[^\n]/g, '')}` });
  }

  /** Rewrites a top-level declaration as `var`, like esbuild, so it has no temporal dead zone. */
  #declareAsVariable(node: AnyNode): void {
    if (node.type === 'VariableDeclaration')
      this.edits.push({ at: node.start, end: node.start + node.kind.length, text: 'var' });
    if (node.type === 'ClassDeclaration')
      this.edits.push(
        { at: node.start, text: `var ${node.id?.name} = ` },
        { at: node.end, text: ';' },
      );
  }
}

/** @throws UnsupportedSourceError or a parse error */
export function readModule(source: string): SourceModule {
  if (MISREAD_TEXT.test(source) || source.includes(LINKER_PREFIX))
    throw new UnsupportedSourceError('it has text that would be misread');
  const text = stripTypes(source);
  const tree = parse(text, { ecmaVersion: 2023, sourceType: 'module', ranges: true });
  const reader = new ModuleReader(text);
  for (const statement of tree.body) reader.read(statement);
  const { imports, exports, edits } = reader;
  const namespaceImports = imports.flatMap(({ names }) => names).filter(({ name }) => !name);
  assertVariables(tree, new Set(exports.values()));
  assertExpressions(tree, new Set(namespaceImports.map(({ local }) => local)));
  return { code: applyEdits(text, edits), imports, exports };
}
