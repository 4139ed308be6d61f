import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { checkLint } from '../../../../tools/check/tools.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

test('the linter finds a missing await, even in a test file', async () => {
  const folder = createTestFolder('forgotten-await-');
  const lines = [
    'const save = async () => true;',
    'await save();',
    'void save();',
    'save();',
    'export const said = save() ? 1 : 2;',
  ];
  fs.writeFileSync(path.join(folder, 'one.test.ts'), lines.join('\n'));
  const [problem] = await checkLint(folder);
  expect(problem?.text.match(/(?<=one\.test\.ts:)\d+/g)?.toSorted()).toEqual(['4', '5']);
});
