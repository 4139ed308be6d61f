/**
 * Fault probabilities that are chosen once per run. Many bugs appear only if the same fault happens
 * several times with no other fault in between.
 */
import type { Dice } from '#harness';

/** A reaction to a send or save: end the turn, restart, deliver held messages, or make a call. */
export type Move = 'cut' | 'restart' | 'release' | 'call';

export type FaultProfile = {
  /** Randomly decides whether an event triggers `move`. The chance depends on the event's kind. */
  readonly makes: (move: Move, kind: string) => boolean;
  /** The chance of a restart when a turn is interrupted. Between turns, it is a third of this. */
  readonly restarts: number;
  /** The chance of forcing the previous turn's likely leader out of the next majority. */
  readonly deposes: number;
  /** The chance that a turn begins with more than one call. */
  readonly rivals: number;
  /** The chance that a call is a read. */
  readonly reads: number;
};

export function pickFaultProfile(dice: Dice, hasRestarts: boolean): FaultProfile {
  const often = dice.pick([0, 0, 0.08, 0.2]);
  /**
   * `usual` is the chance that an event triggers the move. A random fraction of the event kinds,
   * given by `weak`, use a much higher chance instead.
   */
  const odds: Record<Move, readonly [usual: number, weak: number]> = {
    cut: often > 0 ? [often, 0] : [0.02, 0.2],
    restart: hasRestarts ? [dice.pick([0, 0.04]), dice.pick([0, 0.2])] : [0, 0],
    release: [dice.pick([0, 0.05, 0.2]), dice.pick([0, 0.3])],
    call: [dice.pick([0, 0, 0.1]), 0],
  };
  const chances = new Map<string, number>();
  return {
    makes(move, kind) {
      const [[usual, weak], name] = [odds[move], `${move} ${kind}`];
      if (!chances.has(name)) chances.set(name, dice.chance(weak) ? dice.pick([0.5, 0.85]) : usual);
      return dice.chance(chances.get(name) ?? 0);
    },
    restarts: hasRestarts ? dice.pick([0.2, 0.6, 1]) : 0,
    deposes: dice.pick([0, 0.6, 1]),
    rivals: dice.pick([0, 0.2, 0.6]),
    reads: dice.pick([0.1, 0.4]),
  };
}
