import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import { ShardGroup, type StepCommand } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A repeated install is merged into the shard, which brings back removed keys.',
  killers: ['5c-crash-install', '5c-newer-map'],
  rule: 'fresh-answers',
});

class Mutant extends ShardGroup {
  protected override applyStep(command: StepCommand): Plain {
    const held = this.holdings[command.shard];
    if (command.step === 'install' && held?.num === command.num && !held.isFrozen) {
      const [old, current] = [command.state, held.state] as ({
        data: Record<string, string>;
      } | null)[];
      this.setHolding(command.shard, {
        ...held,
        state: { ...current, data: { ...old?.data, ...current?.data } },
      });
    }
    return super.applyStep(command);
  }
}

export const start = startWithGroup(Mutant);
