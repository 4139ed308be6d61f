import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup, type StepCommand } from '../../../../solutions/lab5-sharding/group.ts';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A group keeps its old copy of a shard, and merges it in when the shard returns.',
  killers: ['5b-comes-back'],
  rule: 'no-lost-update',
});

/** The part of the solution's shard state that holds the key-value pairs. */
type State = { readonly data: object };

class Mutant extends ShardGroup {
  protected override applyStep(command: StepCommand) {
    const old = this.holdings[command.shard]?.state as State | undefined;
    if (command.step !== 'install' || !command.state || !old) return super.applyStep(command);
    const state = command.state as State;
    const merged = { ...state, data: { ...old.data, ...state.data } };
    return super.applyStep({ ...command, state: merged });
  }
}

const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new Mutant(env, group, createRaft, { ...holdingDecisions, mayDelete: () => false }).start();

export const start = startWith({ ...parts, createGroup });
