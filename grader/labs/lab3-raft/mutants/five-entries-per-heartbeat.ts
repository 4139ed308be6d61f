import type { Millis, NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import {
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type Index,
} from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends entries only with its heartbeats, and at most five at a time.',
  killers: ['3b-agreement'],
  rule: 'makes-progress',
});

class Mutant extends Leadership {
  readonly #sentAt = new Map<NodeId, Millis>();

  override replicate(): void {}

  protected override sendTo(peer: NodeId): void {
    const now = this.server.env.now();
    if (now - (this.#sentAt.get(peer) ?? -Infinity) < 0.9 * HEARTBEAT_INTERVAL) return;
    this.#sentAt.set(peer, now);
    super.sendTo(peer);
  }

  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    return { ...args, entries: args.entries.slice(0, 5) };
  }
}

export const start = startWithLeader(Mutant);
