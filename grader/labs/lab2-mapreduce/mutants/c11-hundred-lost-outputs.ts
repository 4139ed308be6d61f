import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { MissingOutput } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator stops rerunning a map task after its output is lost 100 times.',
  killers: ['2c-death-at-each-step'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  readonly #losses = new Map<number, number>();

  protected override markOutputLost(missing: MissingOutput): void {
    const losses = (this.#losses.get(missing.map) ?? 0) + 1;
    this.#losses.set(missing.map, losses);
    if (losses <= 100) super.markOutputLost(missing);
  }
}

export const start = startWithCoordinator(Mutant);
