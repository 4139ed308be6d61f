/** Starting point for step B3: the map changes, but shards never move. */
import { todo, type Plain } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateController, CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import type { StepCommand } from '../../../../solutions/lab5-sharding/group.ts';
import { IndexNamingGroup, partsWithIndexNames } from './b4-names-by-index.ts';
import { LonelyController } from './c2-leaves-half-moves.ts';

class MapWriter extends LonelyController {
  protected override async finish(): Promise<void> {}
}

class StaticGroup extends IndexNamingGroup {
  protected override applyStep(command: StepCommand): Plain {
    return command.step === 'install' ? super.applyStep(command) : todo('B3');
  }
}

const createController: CreateController = (env, directory) =>
  new MapWriter(env, new Configs(env, directory)).start();

const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new StaticGroup(env, group, createRaft).start();

export const partsWithoutMoves: Parts = { ...partsWithIndexNames, createController, createGroup };

export const start = startWith(partsWithoutMoves);
