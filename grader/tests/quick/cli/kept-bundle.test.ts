import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { bundlePrograms } from '../../../engine/parent/bundle/host-bundle.ts';
import { findKeptBundle, keepBundle } from '../../../course/kept-bundle.mjs';
import { createTestFolder } from '../../support/temp-folder.ts';

/** A course with one source file and its bundle. */
let root: string;
const bundle = (): string => path.join(root, 'bundle');
const index = (): string => path.join(root, 'index.json');
const find = (): string | undefined => findKeptBundle(root, index());
const LATER = 60_000;

beforeEach(() => {
  root = createTestFolder('kept-');
  fs.mkdirSync(bundle());
  fs.writeFileSync(path.join(bundle(), 'main.mjs'), 'code');
  fs.writeFileSync(path.join(root, 'source.ts'), 'one');
});

test('a bundle is reused until a source is changed or deleted', () => {
  expect(find()).toBeUndefined();
  keepBundle(root, index(), bundle(), ['source.ts'], Date.now() + LATER);
  expect(find()).toBe(bundle());
  fs.writeFileSync(path.join(root, 'source.ts'), 'more');
  expect(find()).toBeUndefined();
  fs.rmSync(path.join(root, 'source.ts'));
  expect(find()).toBeUndefined();
});

test("a bundle isn't cached if a source changed during the build", () => {
  keepBundle(root, index(), bundle(), ['source.ts'], Date.now() - LATER);
  expect(find()).toBeUndefined();
});

test('an edit is noticed even if it keeps the size and the modification time', async () => {
  const write = (text: string): void => {
    fs.writeFileSync(path.join(root, 'source.ts'), text);
    fs.utimesSync(path.join(root, 'source.ts'), 1000, 1000);
  };
  write('one');
  keepBundle(root, index(), bundle(), ['source.ts'], Date.now() + LATER);
  // File timestamps are coarse, so repeat the edit until the file's ctime changes.
  await expect
    .poll(() => {
      write('two');
      return find();
    })
    .toBeUndefined();
});

test.each(['', 'co', 'c0de', '{}', 'null'])('a cache file with %j is ignored', (text) => {
  for (const file of [index(), path.join(bundle(), 'main.mjs')]) {
    keepBundle(root, index(), bundle(), ['source.ts'], Date.now() + LATER);
    expect(find()).toBe(bundle());
    fs.writeFileSync(file, text);
    expect(find()).toBeUndefined();
  }
});

test('a damaged or deleted bundle is rebuilt', async () => {
  const build = () => bundlePrograms({ repaired: 'console.log(42)' });
  const file = path.join(await build(), 'repaired.mjs');
  for (const damage of [fs.truncateSync, fs.rmSync]) {
    damage(file);
    await build();
    expect(fs.readFileSync(file, 'utf8')).toContain('console.log(42)');
  }
});
