import fs from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { describeOversize } from '../../../../cli/commands/mapreduce/job-lines.ts';
import { createLines, generateCorpus } from '../../../../cluster/file-jobs/generate-corpus.ts';
import { createApp, MAX_PAIR_BYTES, MAX_PAIRS } from '../../../../cluster/file-jobs/index.ts';
import { ROOT } from '../../../../course/paths.ts';
import { measurePairs } from '../../../../labs/lab2-mapreduce/on-files/job-size.ts';
import { createTestFolder } from '../../../support/temp-folder.ts';

test('the limits are those of the assignment', () => {
  const text = fs.readFileSync(path.join(ROOT, 'labs/lab2-mapreduce/README.md'), 'utf8');
  const pairs = MAX_PAIRS.toLocaleString('en');
  const promise = `${pairs} pairs, which take at most ${MAX_PAIR_BYTES / 1e6} MB`;
  expect(text.replaceAll(/\s+/g, ' ')).toContain(promise);
});

test.each([1, 99, 100, 200, 1500, 10_000])('a generated job of %i MB keeps them', (megabytes) => {
  const lines = createLines(megabytes * 1e6);
  // The worst case: each piece has every line, as often as will fit.
  const text = `${lines.join('\n')}\n`;
  const count = String(Math.ceil(1e6 / text.length) * lines.length);
  const name = `.grades/mapreduce/generated-${megabytes * 1e6}.txt`;
  for (const app of ['wc', 'index', 'sort'] as const) {
    const emitted = createApp({ app }, []).map(name, text);
    const size = measurePairs(
      emitted.map(([key, value]) => [key, app === 'index' ? value : count]),
    );
    expect(size.pairs * megabytes).toBeLessThanOrEqual(MAX_PAIRS);
    expect(size.bytes * megabytes).toBeLessThanOrEqual(MAX_PAIR_BYTES);
  }
});

test('a corpus has exactly the requested size, and only whole lines', () => {
  const file = path.join(createTestFolder('corpus-'), 'corpus.txt');
  generateCorpus(file, 1_001_000);
  const text = fs.readFileSync(file, 'utf8');
  expect(text).toHaveLength(1_001_000);
  expect(new Set(text.split('\n'))).toEqual(new Set([...createLines(1_001_000), '']));
});

test('a job is reported once it exceeds either limit', () => {
  const describe = (pairs: number, bytes: number) =>
    describeOversize({ workers: [], written: 0, emitted: { pairs, bytes } }, 1);
  expect(describe(MAX_PAIRS, MAX_PAIR_BYTES)).toBeUndefined();
  expect(describe(MAX_PAIRS + 1, 0)).toMatch(/100,001 pairs .* use less input .* --slower 25\.$/);
  expect(describe(1, 5e6)).toContain('(5.0 MB)');
});
