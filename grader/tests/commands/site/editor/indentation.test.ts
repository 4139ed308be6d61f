/** Tests the editor's two ways to indent, the parser's and Format's, on the course's own code. */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { LABS } from '../../../../labs/index.ts';
import { installEditorPackages } from '../../../../site/editor/build/editor-files.ts';
import { readSolution } from '../../../../tools/browser/read-solution.ts';
import { DATA } from '../../../support/site/editor/editor-labs.ts';

const packages = await installEditorPackages();
const load = (file: string) => import(path.join(packages, 'node_modules', file));
const { EditorState } = await load('@codemirror/state/dist/index.js');
const { ensureSyntaxTree, indentRange } = await load('@codemirror/language/dist/index.js');
const { default: ts } = await load('typescript/lib/typescript.js');
const { TYPESCRIPT } = await import('../../../../site/editor/page/typescript-language.ts');
const { formatFile } = await import('../../../../site/editor/types/format-file.ts');

function reindent(doc: string): string {
  const state = EditorState.create({ doc, extensions: TYPESCRIPT });
  ensureSyntaxTree(state, doc.length, Infinity);
  return indentRange(state.update().state, 0, doc.length).apply(state.doc).toString();
}

function format(doc: string): string {
  const service = ts.createLanguageService({
    getCompilationSettings: () => ({ noLib: true, noResolve: true }),
    getScriptFileNames: () => ['/file.ts'],
    getScriptVersion: () => '',
    getScriptSnapshot: () => ts.ScriptSnapshot.fromString(doc),
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => '',
    fileExists: () => false,
    readFile: () => undefined,
  });
  const { edits } = formatFile(service, '/file.ts');
  return EditorState.create({ doc }).update({ changes: edits }).newDoc.toString();
}

describe.each(Object.entries({ reindent, format }))('%s', (_, indent) => {
  test.each(DATA.labs)("leaves $id's skeletons as they are", ({ skeletons }) => {
    for (const text of Object.values(skeletons)) expect(indent(text)).toBe(text);
  });

  test.each(LABS)("moves no line of $id's solution by more than one level", (lab) => {
    const files = Object.values(readSolution(lab));
    expect(files).not.toEqual([]);
    for (const text of files) {
      const after = indent(text).split('\n');
      for (const [i, line] of text.split('\n').entries())
        if (after[i] !== line) expect([`  ${line}`, line.replace(/^ {2}/, '')]).toContain(after[i]);
    }
  });

  test("restores the indentation of Lab 3's skeleton", () => {
    const text = DATA.labs[2].skeletons['labs/lab3-raft/raft.ts'];
    expect(indent(text.replaceAll(/^ +/gm, ''))).toBe(text);
  });
});

test('Format fixes spacing, but not inside a string or a comment', () => {
  const text = 'for(;;){\nconst a=f({b:1})+`x+\n     y`; // d=e\n}\n';
  expect(format(text)).toBe('for (;;) {\n  const a = f({ b: 1 }) + `x+\n     y`; // d=e\n}\n');
});
