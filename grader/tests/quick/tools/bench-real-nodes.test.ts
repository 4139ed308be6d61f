import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import type * as journals from '../../../../labs/harness/real/journal.ts';
import { fsyncInEachSave } from '../../../tools/bench/real-nodes.ts';
import { createTestFolder } from '../../support/temp-folder.ts';

const JOURNAL = fileURLToPath(new URL('../../../../labs/harness/real/journal.ts', import.meta.url));

// The benchmark creates its baseline by patching the journal's source text. The patched code is
// never type-checked, so this test makes sure that it still works.
test("the benchmark's baseline journal is durable as soon as save returns", async () => {
  const folder = createTestFolder('journal-');
  const outfile = path.join(folder, 'journal.cjs');
  const plugins = [fsyncInEachSave];
  await build({ entryPoints: [JOURNAL], outfile, bundle: true, platform: 'node', plugins });
  const { Journal } = createRequire(import.meta.url)(outfile) as typeof journals;
  const durable: number[] = [];
  const journal = new Journal({
    folder: path.join(folder, 'disk'),
    latency: 0,
    onCommit() {},
    onDurable: (saves) => void durable.push(saves),
    onFailure() {},
  });
  journal.save([]);
  expect(durable).toEqual([1]);
  await journal.close();
});
