import { expect, test } from 'vitest';
import { listInvolvedFunctions } from '../../../engine/parent/explain/involved-functions.ts';

test('functions with the same name in two files are both listed, once each', () => {
  const places = ['client.ts', 'server.ts', 'client.ts'].map((file, line) => ({
    name: 'the receiver',
    file,
    line,
  }));
  expect(listInvolvedFunctions({ places })).toEqual(places.slice(0, 2));
});
