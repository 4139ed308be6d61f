import { startWithPace } from '../paced.ts';

export const start = startWithPace({
  propose: 10,
  result: 10,
  term: 10,
  snapshot: 10,
  read: 10,
  applied: 10,
  retry: 10,
});
