import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A controller abandons a configuration's migrations after 1,000 unanswered requests.",
  killers: ['5c-long-outage'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  readonly #rounds = new Map<number, number>();

  protected override async isOver(num: number): Promise<boolean> {
    const rounds = (this.#rounds.get(num) ?? 0) + 1;
    this.#rounds.set(num, rounds);
    return rounds > 1000 || super.isOver(num);
  }
}

export const start = startWithController(Mutant);
