import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '#lab3';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted server does not load its snapshot.',
  killers: ['4c-restart'],
  rule: 'restores-its-state',
});

class Mutant extends LogReplica {
  /** Undefined while LogReplica's constructor runs, so the restore at startup is skipped. */
  readonly isStarted = true;
  protected override restore(snapshot: Snapshot): void {
    if (this.isStarted) super.restore(snapshot);
  }
}

export const start = startWithReplica(Mutant);
