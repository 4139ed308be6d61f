import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A shard keeps only its last 19 sessions.',
  killers: ['5b-names'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends ShardGroup {
  protected override registerClient(index: number, shard: number) {
    this.changeShard(shard, (state) => {
      const { data, sessions } = state as { data: Plain; sessions: readonly Plain[] };
      return { state: { data, sessions: sessions.slice(-18) }, reply: null };
    });
    return super.registerClient(index, shard);
  }
}

export const start = startWithGroup(Mutant);
