import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { bundleSubmission, BundleError } from '../../../engine/parent/bundle/bundle-submission.ts';
import { readSampleFile } from '../../support/sample-program.ts';
import { createSharedFolder } from '../../support/temp-folder.ts';

const inbox = createSharedFolder('inbox-');
beforeAll(() => {
  fs.writeFileSync(path.join(inbox, 'secret.ts'), 'export const secret = "a peer wrote this";\n');
});

/** Bundles a submission with this index.ts, and returns the error or the bundled code. */
async function read(index: string): Promise<string> {
  const folder = fs.mkdtempSync(path.join(inbox, 'one-'));
  fs.writeFileSync(path.join(folder, 'client.ts'), readSampleFile('labs/lab1-rpc/payments.ts'));
  fs.writeFileSync(path.join(folder, 'index.ts'), index);
  try {
    return (await bundleSubmission(path.join(folder, 'index.ts'))).code;
  } catch (error) {
    if (!(error instanceof BundleError)) throw error;
    return error.messages.join('\n').replaceAll(/\S*one-\w+\//g, '');
  }
}

test.each([
  ['require', "declare const require: (name: string) => unknown;\nrequire('../sec' + x + '.ts');"],
  ['import', "\nvoid import('../sec' + x + '.ts');"],
])('%s of a computed path reads no file, and is reported with its line', async (_, line) => {
  const said = await read(`export const x = 'ret';\n${line}\n`);
  expect(said).not.toContain('a peer wrote this');
  expect(said).not.toContain('secret');
  expect(said).toMatch(/^index\.ts:3: require\(…\) or import\(…\) of a computed path/);
});

test("a sourceMappingURL comment doesn't cause a file to be read", async () => {
  const code = await read(`export const x = 1;\n//# sourceMappingURL=../secret.ts\n`);
  expect(code).toContain('x = 1');
});

test('extremely deep nesting is reported without crashing the bundler', async () => {
  const deep = 400_000;
  const said = await read(`export const z = ${'['.repeat(deep)}${']'.repeat(deep)};\n`);
  expect(said).toBe('index.ts is nested more than 1000 levels deep. Use a loop instead');
  expect(await read('export const x = 1;\n')).toContain('x = 1');
});

test("many brackets in a long program aren't mistaken for deep nesting", async () => {
  const line = 'export const f = (a: number[]) => ({ a: [a[0], (a[1])] });';
  const lines = Array.from({ length: 3000 }, (_, i) => line.replace('f', `f${i}`));
  expect(await read(lines.join('\n'))).toContain('f2999');
});
