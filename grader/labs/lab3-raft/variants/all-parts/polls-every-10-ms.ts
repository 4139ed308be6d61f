import { startWithPace } from '../paced.ts';

export const start = startWithPace({
  commit: 10,
  apply: 10,
  election: 10,
  votes: 10,
  send: 10,
  transfer: 10,
  read: 10,
});
