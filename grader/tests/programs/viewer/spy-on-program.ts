/**
 * Makes a bundle report its own fields and variables. It shares no code with the memory probes, so
 * that a test can compare the two.
 */
import { parse, type AnyNode, type Class } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { studentHarness } from '#harness';
import { compileUnisolated } from '../../../engine/language/evaluate.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';

/** Reads an instance's fields, or some variables of a call, whose `owner` is like `f()`. */
export type Spy = { readonly owner: string; readonly read: () => Record<string, unknown> };

function spyOnClass({ id, body }: Class, parent: AnyNode | undefined): [number, string] {
  const variable = parent?.type === 'VariableDeclarator' ? parent.id : id;
  const name = variable?.type === 'Identifier' ? variable.name.replace(/^_|\d+$/g, '') : '';
  const hidden = body.body.flatMap((member) =>
    member.type === 'PropertyDefinition' &&
    !member.static &&
    member.key.type === 'PrivateIdentifier'
      ? `"#${member.key.name}": this.#${member.key.name}`
      : [],
  );
  return [body.start + 1, `#spy = $spy("${name}", () => ({ ...this, ${hidden.join()} }));`];
}

function addSpies(code: string): string {
  const edits: [at: number, text: string][] = [];
  fullAncestor(parse(code, { ecmaVersion: 'latest' }), (node, _, path) => {
    const parent = path.at(-2);
    if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
      edits.push(spyOnClass(node, parent));
    if (node.type !== 'VariableDeclaration' || parent?.type !== 'BlockStatement') return;
    // These are the functions that the assignments ask for, so their variables hold the state.
    const owner = path.at(-3);
    const holder = owner?.type === 'FunctionDeclaration' ? owner : path.at(-4);
    const name = holder && 'id' in holder && holder.id?.type === 'Identifier' ? holder.id.name : '';
    const names = node.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? id.name : []));
    if (/^(create[A-Z]|runJob|start$)/.test(name))
      edits.push([
        node.end,
        `;$spy("${name.replace(/\d+$/, '')}()", () => ({ ${names.join()} }));`,
      ]);
  });
  return edits
    .toSorted(([a], [b]) => b - a)
    .reduce((text, [at, added]) => text.slice(0, at) + added + text.slice(at), code);
}

/** Returns the program, and the spies of each node's current life. */
export function spyOnProgram(code: string): { program: NodeProgram; spies: Map<string, Spy[]> } {
  const spied = `var $spy = require("#harness").createSpy();${addSpies(code)}`;
  const spies = new Map<string, Spy[]>();
  let own: Spy[] = [];
  const createSpy =
    (list = own) =>
    (owner: string, read: Spy['read']) =>
      list.push({ owner, read });
  const compiled = compileUnisolated(spied, { ...studentHarness, createSpy });
  const program: NodeProgram = (life) => {
    spies.set(life.node, (own = []));
    return compiled.evaluate(life) as ReturnType<NodeProgram>;
  };
  return { program, spies };
}
