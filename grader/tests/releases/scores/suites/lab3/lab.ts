import { defineSuite } from '#kit/suite';

export default defineSuite({
  lab: 'lab3',
  parts: { B: ['follower-returns'] },
  seeds: { story: 2 },
});
