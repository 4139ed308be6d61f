import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { findMissingNames } from '../../../../tools/check/missing-names.ts';
import { readDiagnostics } from '../../../../tools/check/read-diagnostics.ts';
import { readTree } from '../../../../tools/check/tree.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

test("finds a test's missing names, modules, exports and overrides, and nothing else", async () => {
  const root = createTestFolder('missing-');
  const files = {
    'tsconfig.json': '{ "compilerOptions": { "types": [], "lib": ["es2023"] } }',
    'raft.ts': 'const hidden = 1;\nexport class Raft { protected resetTimer() {} }',
    'raft.test.ts': `import { moved } from './gone';
import { Paxos } from './raft';
import { hidden } from './raft';
import { Raft } from './raft';
class Renamed extends Raft { protected override watchForSilence() {} }
class Misspelled extends Raft { protected override resetTimers() {} }
class Correct extends Raft { protected override resetTimer() {} }
const count: number = 'another type error';
void sleep(count);`,
  };
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(root, name), text);
  const found = findMissingNames(await readDiagnostics(root, 'tsconfig.json'), readTree(root));
  expect(found.map(({ line }) => line)).toEqual([1, 2, 3, 5, 6, 9]);
});
