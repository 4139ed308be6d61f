import { expect, test } from 'vitest';
import { findUntrackedCode } from '../../../class/grading/find-untracked-code.ts';
import type { CustomSuite } from '../../../engine/suites/custom-suite.ts';
import { LABS } from '../../../labs/index.ts';
import { createTestFolder, writeFiles } from '../../support/temp-folder.ts';

function searchSuite(files: Record<string, string>) {
  const folder = createTestFolder('untracked-');
  writeFiles(folder, { 'points.json': '1', ...files });
  return findUntrackedCode([], { folder, entries: [] } as unknown as CustomSuite);
}

const COMPUTED = "an import that can't be followed";

test.each([
  ["import fs from 'node:fs'; fs.readFileSync(name);", 'node:fs'],
  [
    'import {\r\n  execSync, // Don\'t wait.\r\n} from "child_process"; execSync(a);',
    'child_process',
  ],
  ["export * from 'node:sqlite';", 'node:sqlite'],
  ["const fs = require('fs');", 'fs'],
  ["import { env } from 'node:process'; use(env);", 'node:process'],
  ['const { env } = process;', 'process'],
  ['const { env } = globalThis.process;', 'process'],
  ["process?.getBuiltinModule('fs');", 'process.getBuiltinModule'],
  ['await import(name);', COMPUTED],
  ['require(name);', COMPUTED],
  ["fetch('x').then(use);", 'fetch'],
])('%s uses %s', async (code, name) => {
  const files = { 'lab.ts': "import './helper.ts';", 'helper.ts': code };
  expect(await searchSuite(files)).toEqual({ file: 'helper.ts', name });
});

test.each([
  "import points from './points.json' with { type: 'json' }; use(points);",
  "import 'node:assert/strict'; import 'zod'; import 'vitest'; import '#kit'; import '#lab1';",
  "import '#kit/lab'; import '#kit/suite'; import '#kit/wide'; import '#kit/mutant';",
  "import '#kit/lab1'; import '#kit/lab3'; import '#kit/lab5';",
  "import type { Stats } from 'node:fs';",
  "// import fs from 'node:fs';",
  "log('Never use process.env, or import(name).');",
  'class Worker { fetch(map) { return this.fetch(map); } }',
  'const fetch = (n) => n; await fetch(1); all.map((process) => process[0]);',
  "process.stderr.write('debugging');",
  // The suite's version covers this variable.
  'process.env.SEEDS;',
])('%s is tracked', async (code) => {
  expect(await searchSuite({ 'lab.ts': code })).toBeUndefined();
});

test("a suite's version covers its packages, but not the variables that they read", async () => {
  const file = 'node_modules/sum/index.js';
  const search = (code: string) => searchSuite({ 'lab.ts': "import 'sum';", [file]: code });
  expect(await search('')).toBeUndefined();
  expect(await search('process.env.SEEDS;')).toEqual({ file, name: 'process.env' });
});

test("the course's own labs can be graded on a queue, and keep their grades", async () => {
  expect(await findUntrackedCode(LABS)).toBeUndefined();
});
