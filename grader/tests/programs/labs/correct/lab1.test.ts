import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab1', [
  ['1b-slow-and-busy', 'alternates/one-at-a-time/index.ts'],
  ['1b-slow-and-busy', 'variants/parts-a-to-d/choice-batches.ts'],
]);
