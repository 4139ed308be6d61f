/**
 * The Lab 2 solution, with workers that also use a broad sample of the features in
 * docs/language.md. The workers send the results in a call, so the run's digest depends on them.
 */
import { startWith } from '../../../../../../labs/lab2-mapreduce/node';
import { parts } from '../../../../../../solutions/lab2-mapreduce/index.js';
import { Tour } from './tour';

export const start = startWith({
  ...parts,
  createWorker(env, ...rest) {
    env.spawn('tour', () => new Tour(env).run());
    parts.createWorker(env, ...rest);
  },
});
