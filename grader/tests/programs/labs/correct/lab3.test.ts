import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab3', [
  ['3b-slow-rejection', 'released'],
  ['3c-election-limit', 'mutants/a44-needs-a-spare-vote.ts'],
  ['3d-time-limits', 'mutants/b39-ignores-late-refusals.ts'],
  ['3d-same-term-tail', 'variants/parts-a-to-d/choice-sends-unsent-entries.ts'],
  ['3e-time-limits', 'mutants/e3-impatient-reader.ts'],
  ['3e-members-limits', 'mutants/e4-needs-a-fast-reply.ts'],
]);
