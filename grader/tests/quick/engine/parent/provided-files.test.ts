import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  listModifiedGivenFiles,
  describeModifiedHarnessFiles,
  currentChecksums,
} from '../../../../engine/parent/submission/provided-files.ts';
import { findSkeleton, findOriginal, parseOriginalName } from '../../../../course/skeletons.ts';
import { ROOT } from '../../../../course/paths.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { wrapText } from '../../../../formats/text/terminal-style.ts';
import { LABS } from '../../../../labs/index.ts';
import { readTree } from '../../../../tools/check/tree.ts';

const lab = findLab('lab1');

const read = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8');

const lines = (sentences: readonly string[]): string[] => wrapText(sentences.join(' '), 90);

/** The current checksums, altered so that `file` appears to have been edited. */
const before = (file: string): string =>
  currentChecksums(LABS).replace(new RegExp(`^\\S+ (?=${file}$)`, 'm'), 'other ');

test('edited given files are listed', () => {
  expect(listModifiedGivenFiles([lab], currentChecksums(LABS))).toEqual([]);
  expect(listModifiedGivenFiles([lab], before('labs/harness/world/network.ts'))).toEqual([]);
  const [sums, { openSync }] = [currentChecksums(LABS), fs];
  const edit = vi
    .spyOn(fs, 'openSync')
    .mockImplementation((file, options) =>
      openSync(String(file).replace(/bank\.ts$/, 'types.ts'), options),
    );
  onTestFinished(() => edit.mockRestore());
  expect(listModifiedGivenFiles([lab], sums)).toEqual(['labs/lab1-rpc/bank.ts']);
});

test('changed, added or deleted harness files are listed in a warning', () => {
  expect(describeModifiedHarnessFiles(currentChecksums(LABS))).toEqual([]);
  expect(lines(describeModifiedHarnessFiles(before('labs/harness/world/network.ts'))))
    .toMatchInlineSnapshot(`
      [
        "Your copy of the harness differs from the course's: labs/harness/world/network.ts. On",
        "another machine, your grade may be different. To restore it: npm run reset -- --given",
      ]
    `);
  const [added, gone] = ['labs/harness/world/network.ts', 'labs/harness/gone.ts'];
  const others = currentChecksums(LABS)
    .split('\n')
    .filter((line) => !line.endsWith(added));
  const [sentence] = describeModifiedHarnessFiles(others.join('\n') + `0 ${gone}\n`);
  expect(sentence).toContain(`the course's: ${added}, ${gone}. On another`);
});

test('each original is found by its file name, with its exact contents', () => {
  for (const copy of readTree(ROOT).files) {
    const { file, kind } = parseOriginalName(copy) ?? {};
    if (file === undefined) continue;
    expect(findOriginal(file)).toBe(read(copy));
    expect(findSkeleton(file) !== undefined).toBe(kind === 'skeletons');
  }
  expect(findOriginal('labs/lab1-rpc/mine.ts')).toBeUndefined();
});
