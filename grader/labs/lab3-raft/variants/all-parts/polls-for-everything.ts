import { startWithPace } from '../paced.ts';

/** The periods of the loops that commit and apply add up to the 500 ms that step B3 allows. */
export const start = startWithPace({
  commit: 437,
  apply: 63,
  election: 47,
  votes: 19,
  send: 31,
  transfer: 23,
  read: 97,
});
