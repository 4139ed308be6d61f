import { expect, test } from 'vitest';
import { checkDeclarations } from '../../../../tools/check/declarations.ts';
import { readTree } from '../../../../tools/check/tree.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

async function compareWithDeclaration(code: string): Promise<string> {
  const root = createTestFolder('declarations-');
  const { write } = readTree(root);
  write('grader/count.d.mts', 'export function count(text: string): number;');
  write('grader/count.mjs', code);
  const problems = await checkDeclarations(root, readTree(root));
  return problems.map(({ text }) => text).join('\n');
}

test('accepts a module that fits its declarations, even with other exports', async () => {
  const code = 'export const count = (text) => Number(text); export const other = 1;';
  expect(await compareWithDeclaration(code)).toBe('');
});

test.each([
  ['a renamed export', 'export const size = (text) => 1;', "'count' is missing"],
  ['an added parameter', 'export const count = (text, unit) => 1;', "'2' is not assignable"],
  ['a removed parameter', 'export const count = () => 1;', "'0' is not assignable"],
  ['a different result', 'export const count = async (text) => 1;', 'Promise<number>'],
])('finds %s', async (_change, code, message) => {
  expect(await compareWithDeclaration(code)).toContain(message);
});
