import { defineSuite } from '#kit/suite';

export default defineSuite({
  lab: 'lab7',
  // The files in scenarios/, grouped by the lab part that they belong to.
  parts: { B: ['7b-two-calls', '7b-loss'] },
});
