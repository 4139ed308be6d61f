import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab4', [
  ['4b-one-server', '../../tests/support/odd-programs/needs-another-server.ts'],
  ['4b-slow-network', 'variants/parts-a-to-d/chattiest.ts'],
  ['4b-slow-network', 'variants/parts-a-to-d/slowest.ts'],
  ['4b-slow-network', 'variants/all-parts/choice-short-timeout.ts'],
  ['4d-slow-reads', 'mutants/d2-followers-refuse.ts'],
  ['4d-slow-reads', 'variants/all-parts/choice-short-timeout.ts'],
  ['4d-slow-reads', 'variants/step-d2/passes-reads-on.ts'],
]);
