import type { Rule } from '../../../kit/monitor.ts';
import type { Level } from '../level.ts';
import type { GameLab } from './game-lab.ts';
import type { Opponent } from './play-game.ts';

/** The programs, systems and rules that the build embeds in the game's script. */
export type Programs = {
  /** The `start` functions of the buggy and correct programs, keyed by level ID. */
  readonly starts: Readonly<Record<string, readonly [mistaken: unknown, correct: unknown]>>;
  readonly systems: Readonly<Record<Level['system'], GameLab>>;
  readonly rules: Readonly<Record<string, readonly Rule[]>>;
};

export function findOpponent(
  { id, system }: Level,
  programs: Programs,
  isCorrect = false,
): Opponent {
  const lab = programs.systems[system];
  return {
    lab: (isCorrect && lab.corrected) || lab,
    start: programs.starts[id]?.[Number(isCorrect)],
    rules: programs.rules[system] ?? [],
  };
}
