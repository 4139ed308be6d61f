import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { findKeptBundle, keepBundle } from '../../../engine/loader/kept-bundle.mjs';
import { createTestFolder } from '../../support/temp-folder.ts';

/** A course of one source, with a bundle that was made of it. */
let root: string;
const bundle = (): string => path.join(root, 'bundle');
const index = (): string => path.join(root, 'index.json');
const find = (): string | undefined => findKeptBundle(root, index());
const LATER = 60_000;

beforeEach(() => {
  root = createTestFolder('kept-');
  fs.mkdirSync(bundle());
  fs.writeFileSync(path.join(root, 'source.ts'), 'one');
});

test('a bundle is found again until a source has changed, or is gone', () => {
  expect(find()).toBeUndefined();
  keepBundle(root, index(), bundle(), ['source.ts'], Date.now() + LATER);
  expect(find()).toBe(bundle());
  fs.writeFileSync(path.join(root, 'source.ts'), 'more');
  expect(find()).toBeUndefined();
  fs.rmSync(path.join(root, 'source.ts'));
  expect(find()).toBeUndefined();
});

test('a bundle is not kept if a source has changed while it was made', () => {
  keepBundle(root, index(), bundle(), ['source.ts'], Date.now() - LATER);
  expect(find()).toBeUndefined();
});
