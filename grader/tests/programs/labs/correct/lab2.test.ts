import { testCorrectPrograms } from './shared-tests.ts';

testCorrectPrograms('lab2', [
  ['2b-any-job', 'mutants/b2-starts-a-task-again.ts'],
  ['2c-steady-network', 'released'],
  ['2c-workers-apart', 'released'],
  ['2d-any-straggler', 'released'],
  ['2e-full-restart', 'mutants/e7-recovery-waits-for-all.ts'],
]);
