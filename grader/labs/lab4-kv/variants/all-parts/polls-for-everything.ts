import { startWithPace } from '../paced.ts';

export const start = startWithPace({
  propose: 41,
  result: 37,
  term: 1801,
  snapshot: 93,
  read: 499,
  applied: 251,
  retry: 487,
});
