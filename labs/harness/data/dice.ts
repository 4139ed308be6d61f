import { createRandom } from './random.ts';

/** A seeded random number generator for scenarios and fault plans. */
export type Dice = {
  uniform(): number;
  between(low: number, high: number): number;
  /** Includes both `low` and `high`. */
  integer(low: number, high: number): number;
  pick<T>(items: readonly T[]): T;
  shuffled<T>(items: readonly T[]): T[];
  chance(probability: number): boolean;
};

export function createDice(seed: string, stream: string): Dice {
  const uniform = createRandom(seed, stream);
  const integer = (low: number, high: number) => low + Math.floor(uniform() * (high - low + 1));
  return {
    uniform,
    integer,
    between: (low, high) => low + uniform() * (high - low),
    pick: (items) => {
      const item = items[integer(0, items.length - 1)];
      if (item === undefined) throw new Error('dice.pick needs a non-empty list');
      return item;
    },
    shuffled: (items) => {
      const rest = [...items];
      return items.flatMap(() => rest.splice(integer(0, rest.length - 1), 1));
    },
    chance: (probability) => uniform() < probability,
  };
}
