import { defineMutant } from '#kit/mutant';
import { PerWriterReplica } from './shared/per-writer-order.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica forgets a remove or put that arrives before the write that it supersedes.',
  killers: ['6b-remove-first', '6b-put-first'],
  rule: 'removed-stays-removed',
});

export const start = startWithReplica(PerWriterReplica);
