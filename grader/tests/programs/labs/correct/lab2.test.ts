import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab2', [
  ['2b-any-job', 'mutants/b2-starts-a-task-again.ts'],
  ['2c-steady-network', 'variants/parts-a-to-d/chattiest.ts'],
  ['2c-workers-apart', 'variants/all-parts/choice-two-tasks.ts'],
  ['2d-any-straggler', 'mutants/waits-for-two-tasks.ts'],
  ['2e-full-restart', 'mutants/e7-recovery-waits-for-all.ts'],
]);
