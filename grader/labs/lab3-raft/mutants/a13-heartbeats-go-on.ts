import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A deposed leader keeps sending heartbeats.',
  killers: ['3a-old-leader'],
  rule: 'step-down',
});

class Leads extends Leadership {
  override end(): void {}
}

export const start = startWithLeader(Leads);
