import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import {
  findFormerNamesInCode,
  findFormerNamesInPages,
  findTagsWithoutReplacement,
} from '../../../../tools/check/former-names.ts';
import { readDiagnostics } from '../../../../tools/check/read-diagnostics.ts';
import { readTree } from '../../../../tools/check/tree.ts';
import { ROOT } from '../../../../engine/paths.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

const named = ({ file, line, text }: { file: string; line?: number; text: string }) =>
  `${file}:${line} ${text.split(' ')[0]}`;

test('finds uses of deprecated exports and methods', async () => {
  const root = createTestFolder('former-');
  const files = {
    'tsconfig.json': '{ "compilerOptions": { "types": [], "lib": ["es2023"] } }',
    'old.ts': `export const drop = () => {};
/** @deprecated */
export const lose = drop;
export const nemesis = {
  /** @deprecated */ rest: drop,
};`,
    'ours.ts': `import { drop, lose, nemesis } from './old';
drop(); 'text'.substr(1); // ${'é'.repeat(20)}
lose();
nemesis.rest();`,
  };
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(root, name), text);
  const diagnostics = await readDiagnostics(root, 'tsconfig.json');
  const found = findFormerNamesInCode(diagnostics, readTree(root)).map(named);
  expect(found).toEqual(['ours.ts:1 "lose"', 'ours.ts:3 "lose"', 'ours.ts:4 "rest"']);
});

test('finds deprecated aliases in Markdown', () => {
  const { files, read, write } = readTree(ROOT);
  const page = "Call `nemesis.lose`, not `story.append`.\nimport { tell } from '#kit';\nWe tell.";
  const found = findFormerNamesInPages({
    files: [...files.filter((file) => !file.endsWith('.md')), 'page.md'],
    read: (file) => (file === 'page.md' ? page : read(file)),
    write,
  });
  expect(found.map(named)).toEqual(['page.md:1 "lose"', 'page.md:2 "tell"']);
});

test('finds the deprecation tags that name no replacement', () => {
  const lines = [
    '/** @deprecated Use `drop`. */',
    '/** @deprecated */',
    '/** Loses a message. @deprecated Since 1.0. */',
  ];
  const tree = { files: ['old.ts'], read: () => lines.join('\n'), write: () => {} };
  expect(findTagsWithoutReplacement(tree).map(({ line }) => line)).toEqual([2, 3]);
});
