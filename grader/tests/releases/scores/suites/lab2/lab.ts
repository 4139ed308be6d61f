import { defineSuite } from '#kit/suite';

export default defineSuite({
  lab: 'lab2',
  parts: { C: ['worker-dies', 'task-is-rerun'] },
  seeds: { story: 2 },
});
