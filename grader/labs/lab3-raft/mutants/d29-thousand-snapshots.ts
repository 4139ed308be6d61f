import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader stops sending to a follower after 1,000 unanswered snapshots.',
  killers: ['3d-long-outage'],
  rule: 'sends-heartbeats',
});

class Mutant extends TransferableLeadership {
  readonly #sent = new Map<NodeId, number>();

  protected override sendTo(peer: NodeId): void {
    const isSnapshot = this.isTrimmed(this.followers.get(peer)?.progress.nextIndex ?? Infinity);
    const sent = isSnapshot ? (this.#sent.get(peer) ?? 0) + 1 : 0;
    this.#sent.set(peer, sent);
    if (sent <= 1000) super.sendTo(peer);
  }
}

export const start = startWithLeadership(Mutant);
