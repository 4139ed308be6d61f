import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab7', [
  ['7a-crowds', 'slot-by-slot.ts'],
  ['7a-long-history', 'slot-by-slot.ts'],
  ['7b-crowds', 'released'],
  ['7b-long-history', 'slot-by-slot.ts'],
  ['7c-crowds', 'slot-by-slot.ts'],
  ['7c-long-history', 'slot-by-slot.ts'],
]);
