import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab5', [
  ['5b-power-failure', 'variants/parts-a-to-c/chattiest.ts'],
  ['5b-no-directory', 'released'],
  ['5c-slow-network', 'released'],
  ['5d-wide-transactions', 'released'],
  ['5d-expired-session', 'released'],
]);
