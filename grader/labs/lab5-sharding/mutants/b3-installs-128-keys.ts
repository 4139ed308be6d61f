import { defineMutant } from '#kit/mutant';
import { startWithPairs } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller installs only the first 128 keys of a shard.',
  killers: ['5b-comes-back'],
  rule: 'fresh-answers',
});

export const start = startWithPairs((pairs) => pairs.slice(0, 128));
