import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab7', [
  ['7a-crowds', 'mutants/shared/slot-by-slot.ts'],
  ['7a-long-history', 'mutants/shared/slot-by-slot.ts'],
  ['7b-long-history', 'mutants/shared/slot-by-slot.ts'],
  ['7c-crowds', 'mutants/shared/slot-by-slot.ts'],
  ['7c-long-history', 'mutants/shared/slot-by-slot.ts'],
]);
