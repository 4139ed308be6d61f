import { editSource } from '../../../../tools/edit-source.ts';

export type Files = Readonly<Record<string, string>>;

export const CLIENT = 'labs/lab1-rpc/client.ts';
const SENDS = '    call.tries++;';

/** Code to insert into a correct Lab 1 program. */
export type Change = {
  /** Inserted at the top of `client.ts`. */
  readonly top?: string;
  /** Inserted where the client sends a request. */
  readonly line?: string;
  /** The contents of an extra file, `more.ts`. */
  readonly more?: string;
};

export function changeClient(solution: Files, { top = '', line = '', more }: Change): Files {
  const added = line.replaceAll('$', () => '$$'); // A replacement treats `$` specially.
  const client = editSource(solution[CLIENT] ?? '', SENDS, `    ${added}\n$&`, CLIENT);
  return {
    ...solution,
    [CLIENT]: `${top}\n${client}`,
    ...(more !== undefined && { 'labs/lab1-rpc/more.ts': more }),
  };
}

/**
 * `verdict` is the result on Node, or `unreadable` for a build error. `isSmall` means that the
 * small bundler can build the program without falling back to esbuild.
 */
type Expected = { readonly verdict: string; readonly isSmall?: true };

const passes = { verdict: 'pass', isSmall: true } as const;
const fails = { verdict: 'fail', isSmall: true } as const;
const refused = { verdict: 'unreadable' } as const;
const passesEsbuild = { verdict: 'pass' } as const;

/** Programs for which the browser or the small bundler might disagree with Node. */
export const ODD_PROGRAMS: Readonly<Record<string, Change & Expected>> = {
  'an exception': { line: '(call as any).a.b = 1;', ...fails },
  'an exception in a tail call': { top: 'const now = () => Date.now();', line: 'now();', ...fails },
  'a floating promise that throws': {
    line: 'void (async () => { for (let i = 0; i < 50; i++) await 0; throw new Error(); })();',
    ...fails,
  },
  'a rejection that is handled an event too late': {
    line:
      'const p = Promise.reject(new Error()); ' +
      'void this.env.sleep(0).then(() => p.catch(() => {}));',
    ...fails,
  },
  'a rejection that is handled within its event': {
    line:
      'const p = Promise.reject(new Error()); ' +
      'void (async () => { await 0; await 0; p.catch(() => {}); })();',
    ...passes,
  },
  'the clock': { line: 'Date.now();', ...fails },
  'a changed built-in': { line: '(Array.prototype as any).last = 1;', ...fails },
  'a changed given function': {
    top: "import * as bank from './bank.ts';",
    line: '(bank.move as any).x = 1;',
    ...fails,
  },
  'a failed assertion': {
    top: "import assert from 'node:assert';",
    line: 'assert.equal(1, 2);',
    ...fails,
  },
  'web worker globals': {
    line: `for (const name of ['self', 'postMessage', 'importScripts', 'indexedDB', 'caches',
      'navigator', 'location', 'Worker', 'EventSource', 'document'])
      if (name in globalThis) throw new Error(name);
      if (typeof postMessage !== 'undefined' || typeof terminator !== 'undefined') throw 1;`,
    ...passes,
  },
  fetch: { line: "fetch('nothing');", ...fails },
  'the Function constructor': { line: "(() => {}).constructor('return this')();", ...fails },
  'a constant that is read before its declaration': {
    top: 'const early = [late]; const late = 1;',
    line: 'console.log(early);',
    ...passes,
  },
  'parameter properties, overloads and casts': {
    top: "import { Box, size } from './more';",
    line: 'console.log(new Box<number>(1), size([1] as const)!);',
    more: `abstract class Base { abstract a: number; protected b?: string; }
      export class Box<T> extends Base implements Base { declare c: T; d!: T;
        constructor(readonly a: number, private e: T[] = []) { super(); } }
      export function size(a: string): number;
      export function size(this: void, a: unknown, b?: number) { return [a, b] satisfies object; }`,
    ...passes,
  },
  'millions of overwrites in one event': {
    top: 'const rows = [[0]], map = new Map(), set = new Set(); let i = 0;',
    line: 'for (; i < 1.7e6; i++) { rows[i % 1][0] = i; map.set(0, i); set.add(0); }',
    ...passes,
  },
  'an arrow in a comment': { top: '// client --> server', ...passesEsbuild },
  'an HTML comment in a string': { line: "console.log('<!--');", ...passesEsbuild },
  'a namespace, and a variable that changes': {
    top: "import { count, Up } from './more.ts';",
    line: 'Up.add(); console.log(count);',
    more: 'export let count = 0; export namespace Up { export const add = () => count++; }',
    ...passesEsbuild,
  },
  'an exception in a program that needs esbuild': {
    top: 'enum Kind { One }',
    line: 'throw new Error(Kind[0]);',
    verdict: 'fail',
  },
  'a syntax error': { line: 'const = 1;', ...refused },
  'a comma that is missing in an import': {
    top: "import { mac todo } from '#harness';",
    ...refused,
  },
  'a constant that is declared twice': { line: 'const a = 1; const a = 2;', ...refused },
  'a constant that is assigned to': { line: 'const a = 1; if (!a) a = 2;', ...refused },
  'a Node module': { top: "import fs from 'node:fs';", ...refused },
  'a file from another lab': { top: "import '../lab3-raft/types.ts';", ...refused },
  'a missing file': { top: "import './More.ts';", more: 'export {};', ...refused },
  'a name that is not exported': {
    top: "import { less } from './more.ts'; less;",
    more: 'export {};',
    ...refused,
  },
  'an empty file': { top: "import './more.ts';", more: '', ...refused },
  require: { line: "require('./types.ts');", ...refused },
  // As on disk, a computed specifier can match a file that nothing else imports.
  'a computed import': {
    line: "void import('./' + call.tries + '.ts');",
    more: 'export {};',
    ...refused,
  },
  'a computed require': {
    line: "require('./' + call.tries);",
    more: 'export {};',
    ...refused,
  },
  'a call of eval': { line: "eval('1');", ...refused },
  'await outside of a function': { top: 'await 0;', ...refused },
};
