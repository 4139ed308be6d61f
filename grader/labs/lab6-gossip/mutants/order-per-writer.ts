import { defineMutant } from '#kit/mutant';
import { PerWriterReplica, TombstoneCopy } from './shared/per-writer-order.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A write waits for earlier writes from the same origin, but not for other dependencies.',
  killers: ['6c-reply-first', '6c-swarm'],
  rule: 'causes-first',
});

export const start = startWithReplica(PerWriterReplica, TombstoneCopy);
