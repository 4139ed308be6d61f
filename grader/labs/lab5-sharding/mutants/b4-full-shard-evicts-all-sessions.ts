import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A shard that has 20 sessions evicts all of them to make room for a new one.',
  killers: ['5b-names'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends ShardGroup {
  protected override registerClient(index: number, shard: number) {
    this.changeShard(shard, (state) => {
      const { data, sessions } = state as { data: Plain; sessions: readonly Plain[] };
      return { state: sessions.length < 20 ? state : { data, sessions: [] }, reply: null };
    });
    return super.registerClient(index, shard);
  }
}

export const start = startWithGroup(Mutant);
