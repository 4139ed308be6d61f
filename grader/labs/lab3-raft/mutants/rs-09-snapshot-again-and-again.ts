import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader resends a snapshot to a follower that has already installed it.',
  killers: ['3d-sent-once'],
  rule: 'snapshot-once',
});

class Leads extends Leadership {
  protected override handleInstallReply(): void {}
}

export const start = startWithLeader(Leads);
