import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { NotDone } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup, type StepCommand } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group replies `ok` to an install as soon as it is proposed, before it is committed.',
  killers: ['5b-first-move'],
  rule: 'steps-after-commit',
});

class Mutant extends ShardGroup {
  protected override submit<Reply>(command: Plain): Promise<Reply | NotDone> {
    const submitted = super.submit<Reply>(command);
    if ((command as StepCommand).step !== 'install') return submitted;
    return Promise.race([submitted, this.env.sleep(0).then(() => ({ status: 'ok' }) as Reply)]);
  }
}

export const start = startWithGroup(Mutant);
