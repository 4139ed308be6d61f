import { expect, test } from 'vitest';
import { editSource, editSources } from '../../../tools/edit-source.ts';

test('an edit needs to apply to only one of the files', () => {
  expect(editSources({ a: 'x < y', b: 'z' }, '<', '$&=')).toEqual({ a: 'x <= y', b: 'z' });
});

test('an edit that changes nothing throws', () => {
  expect(() => editSources({ a: 'x', b: 'y' }, /z/, '')).toThrow('`/z/` changed nothing in a, b');
  expect(() => editSource('x', 'x', 'x', 'a.ts')).toThrow('changed nothing in a.ts');
});
