import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab6', [
  ['6c-many-restarts', 'variants/part-c/choice-id-per-restart.ts'],
  ['6d-chain-among-many', 'alternates/delta-graph/index.ts'],
]);
