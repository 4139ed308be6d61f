/** Type-checks and runs the examples in docs/typescript.md. */
import path from 'node:path';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { deferred, World } from '#harness';
import { ROOT } from '../../../course/paths.ts';
import { runCompiler } from '../../../practice/debug/type-errors.ts';
import { readSource } from '../../../site/course.ts';
import { parsePage } from '../../../publish/markdown.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

const IMPORT = /^import .*$/gm;
const ENV = 'Env<{}, { state: { term: number; log: string[] } }>';

const examples = parsePage(readSource('docs/typescript.md')).fences.map(({ open, content }) => ({
  line: open,
  imports: content.match(IMPORT) ?? [],
  body: content.replaceAll(IMPORT, ''),
}));

test("the examples pass the students' type check, and fail where they say so", async () => {
  expect(examples.length).toBeGreaterThan(5);
  const files = examples.map(({ line, imports, body }) => [
    `line-${line}.ts`,
    `import type { Env } from '#harness'; ${imports.join('')}
    export async function run(env: ${ENV}) {${body}}`,
  ]);
  const project = JSON.stringify({
    extends: path.join(ROOT, 'labs/tsconfig.json'),
    include: ['.', path.join(ROOT, 'labs/*.d.ts')],
    compilerOptions: { paths: { '#harness': [path.join(ROOT, 'labs/harness/index.ts')] } },
  });
  const folder = createTestFolder('typescript-page-');
  writeFiles(folder, { ...Object.fromEntries(files), 'tsconfig.json': project });
  expect(await runCompiler(folder)).toMatchObject({ ok: true, lines: [] });
});

test.each(examples)('the example on line $line prints what its comments say', async ({ body }) => {
  const promised = [...body.matchAll(/console\.log\(.*\); \/\/ (.*)/g)].map(([, text]) => text);
  expect(promised).not.toEqual([]);
  const source = `'use strict'; async function run(env, console, deferred) {${body}}`;
  // oxlint-disable-next-line no-new-func -- the examples are this repository's own text
  const run = new Function(`${transformSync(source, { loader: 'ts' }).code}; return run;`)();
  const printed: string[] = [];
  const log = (...values: unknown[]) => printed.push(values.map(String).join(' '));
  const world = new World({ seed: '' });
  world.addNode('n1', (env) => ({ run: () => run(env, { log }, deferred) }));
  world.startNode('n1');
  const { end, error } = await world.run(async () => void (await world.invoke('n1', 'run')));
  expect({ end, error, printed }).toEqual({ end: 'done', error: undefined, printed: promised });
});
