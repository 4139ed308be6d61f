import type { Session } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk registers again after its shard moves, and retries with a new client ID.',
  killers: ['5b-lost-reply'],
  rule: 'one-number-per-call',
});

class Mutant extends RoutedClerk {
  readonly names = new Map<string, string>();
  protected override async route(...asked: Parameters<RoutedClerk['route']>) {
    const [shard, place, method, args, timeout] = asked;
    if (this.needsFreshMap) await this.readMap(this.env.now() + timeout);
    this.needsFreshMap = false;
    const owner = `${shard} ${this.configs.newest.shards[shard]}`;
    if (method === 'RegisterClient') {
      const reply = await super.route(...asked);
      if (reply && 'clientId' in reply) this.names.set(owner, reply.clientId);
      return reply;
    }
    if (!this.names.has(owner)) await this.route(shard, place, 'RegisterClient', {}, timeout);
    const { session } = args as { session: Session };
    const renamed = { ...session, clientId: this.names.get(owner) ?? session.clientId };
    return super.route(shard, place, method, { ...args, session: renamed }, timeout);
  }
}

export const start = startWithClerk(Mutant);
