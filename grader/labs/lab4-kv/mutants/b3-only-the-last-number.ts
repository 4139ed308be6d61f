import { defineMutant } from '#kit/mutant';
import { KvSessions } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithSessions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server deduplicates only a clerk's latest call, and re-executes older ones.",
  killers: ['4b-ghost'],
  rule: 'exactly-once',
});

class Mutant extends KvSessions {
  override isOutdated(): boolean {
    return false;
  }
}

export const start = startWithSessions(Mutant);
