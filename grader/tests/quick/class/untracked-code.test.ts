import fc from 'fast-check';
import { expect, test } from 'vitest';
import { listFilesAtStart, readCode } from '../../../class/grading/course-version.ts';
import { findUntrackedCode } from '../../../class/grading/find-untracked-code.ts';
import {
  countReads,
  listEscapingImports,
  listOutsideUses,
} from '../../../class/grading/list-outside-uses.ts';
import { TRUSTED_READS } from '../../../class/grading/trusted-readers.ts';
import { LABS } from '../../../labs/index.ts';

const USES = [
  ["import fs from 'node:fs';", 'node:fs'],
  ['import {\r\n  execSync, // Don\'t wait.\r\n} from "child_process"', 'child_process'],
  ["export * from 'node:sqlite';", 'node:sqlite'],
  ["import 'dotenv/config';", 'dotenv/config'],
  ["const { readJson } = await import('fs-extra');", 'fs-extra'],
  ["const fs = require('fs');", 'fs'],
  ["import { env } from 'node:process';", 'node:process'],
  ['const text = `${process.env.POINTS} points`;', 'process.env'],
  ['const { env } = process;', 'process'],
  ['const { env } = globalThis.process;', 'process'],
  ["process.getBuiltinModule('fs');", 'process.getBuiltinModule'],
  ["await import('./' + name);", 'import() with a computed name'],
  ['await import(`./${name}.json`);', 'import() with a computed name'],
  ['const reply = await fetch(url);', 'fetch'],
];

const HARMLESS = [
  "import points from './points.json' with { type: 'json' };",
  "await import('./week 1.json', { with: { type: 'json' } });",
  "import assert from 'node:assert/strict'; import { z } from 'zod'; import '#kit';",
  "import type { Stats } from 'node:fs';",
  "// import fs from 'node:fs';",
  '/* Never read\nprocess.env here. */',
  "log('Never use process.env, or import(name).');",
  'class Worker { fetch(map) { return this.fetch(map); } }',
  'export const sender = event.from; process(event);',
];

test.each(USES)('%s uses %s', (code, name) => {
  expect(listOutsideUses(code)).toEqual([name]);
});

test('harmless code neither hides a use nor adds one', () => {
  const harmless = fc.array(fc.constantFrom(...HARMLESS));
  const mixed = fc.property(harmless, fc.constantFrom(...USES), harmless, (a, [code, name], b) => {
    expect(listOutsideUses([...a, code, ...b].join('\n'))).toEqual([name]);
  });
  fc.assert(mixed, { seed: 1 });
});

test('only a path that leaves the course escapes', () => {
  const paths = ['../a.json', '../../b.json', './../../c.ts', '#course/d.ts', '#course/../e.ts'];
  const code = paths.map((file) => `import data from '${file}';`).join('\n');
  expect(listEscapingImports('labs/x.ts', code)).toEqual([paths[1], paths[2], paths[4]]);
});

test("the course's own labs can be graded on a queue, and keep their grades", () => {
  // If this names a tool that takes no test's data, update trusted-readers.ts.
  expect(findUntrackedCode(LABS)).toBeUndefined();
});

test('only the files that need it are trusted, and only for the reads that they have', () => {
  const counts = readCode(listFilesAtStart().filter((file) => TRUSTED_READS.has(file)))
    .filter(([, text]) => listOutsideUses(text).length > 0)
    .map(([file, text]) => [file, countReads(text)]);
  expect(Object.fromEntries(counts)).toEqual(Object.fromEntries(TRUSTED_READS));
});

const searchSuite = (files) =>
  findUntrackedCode([], new Map(Object.entries(files).map(([f, text]) => [f, Buffer.from(text)])));

test("what a suite's version covers is tracked", () => {
  const lab = "import 'sum'; process.env.SEEDS;";
  expect(searchSuite({ 'lab.ts': lab, 'node_modules/sum/index.js': '' })).toBeUndefined();
  expect(searchSuite({ 'lab.ts': lab })).toEqual({ file: 'lab.ts', name: 'sum' });
  // The version leaves out the variables that a package reads.
  const file = 'node_modules/sum/index.js';
  expect(searchSuite({ [file]: 'process.env.SEEDS;' })).toEqual({ file, name: 'process.env' });
});
