import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab5', [
  ['5c-slow-network', 'alternates/watching-controllers/index.ts'],
  ['5c-slow-network', 'variants/parts-a-to-c/slowest.ts'],
  ['5d-wide-transactions', 'variants/part-d/never-waits-with-a-lock.ts'],
]);
