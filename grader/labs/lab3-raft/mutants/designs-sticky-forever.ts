import { defineMutant } from '#kit/mutant';
import { FourDesignsServer } from './shared/four-designs-server.ts';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A server that has ever heard from a leader ignores all candidates.',
  killers: ['3b-shorter-history', '3a-re-election'],
  rule: 'adopts-newer-term',
});

class Mutant extends FourDesignsServer {
  protected override hasRecentLeader(): boolean {
    return this.role === 'leader' || this.lastHeartbeatAt > -Infinity;
  }
}

export const start = startWithDesigns({}, Mutant);
