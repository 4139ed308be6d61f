import { defineSuite } from '#kit/suite';

export default defineSuite({
  lab: 'lab4',
  parts: { A: ['leader-is-deposed'] },
  seeds: { story: 2 },
});
