import type { ClientRequestArgs } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk caches its ID for each shard, and reuses it after the session has expired.',
  killers: ['5b-names'],
  rule: 'clerk-recovers',
});

class Mutant extends RoutedClerk {
  readonly #idsByShard: Set<string>[] = [];

  protected override route(
    ...[shard, place, method, args, timeout]: Parameters<RoutedClerk['route']>
  ) {
    const { operation, session } = args as ClientRequestArgs;
    if (!session) return super.route(shard, place, method, args, timeout);
    const [clientId = '', ...later] = (this.#idsByShard[shard] ??= new Set()).add(session.clientId);
    const first = { clientId, sequenceNum: session.sequenceNum + 1000 * later.length };
    return super.route(shard, place, method, { operation, session: first }, timeout);
  }
}

export const start = startWithClerk(Mutant);
