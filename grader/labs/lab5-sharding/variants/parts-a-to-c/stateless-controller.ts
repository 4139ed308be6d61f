import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';

/** Forgets which migrations it has finished, so it repeats the last ones before each change. */
class StatelessController extends ShardController {
  protected override finish(): Promise<void> {
    this.finished = 0;
    return super.finish();
  }
}

export const start = startWith({
  ...parts,
  createController: (env, directory) =>
    new StatelessController(env, new Configs(env, directory)).start(),
});
