import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator stops assigning tasks after its 100th restart.',
  killers: ['2e-storm'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  readonly #life = ((this.env.disk.load('memory') as { life?: number } | undefined)?.life ?? 0) + 1;

  override run(): Promise<void> {
    this.saveJournal();
    return this.#life > 100 ? new Promise(() => {}) : super.run();
  }

  protected override saveJournal(): void {
    const [map = [], reduce = []] = [this.maps, this.reduces].map((tasks) =>
      tasks.map((task) => task.completedBy ?? null),
    );
    this.env.disk.save({ memory: { map, reduce, life: this.#life } });
  }
}

export const start = startWithCoordinator(Mutant);
