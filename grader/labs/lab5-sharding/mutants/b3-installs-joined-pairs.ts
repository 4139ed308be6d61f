import { defineMutant } from '#kit/mutant';
import { startWithPairs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller drops one of two entries whose `key:value` strings are equal.',
  killers: ['5b-comes-back'],
  rule: 'fresh-answers',
});

export const start = startWithPairs((pairs) => [
  ...new Map(pairs.map((pair) => [pair.join(':'), pair])).values(),
]);
