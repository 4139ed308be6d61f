import type { DefenceName } from './defences.ts';

/** What the author of a cheat claims. */
export type Cheat = {
  /** What it tries, in a sentence. */
  readonly tries: string;
  /** The scenario that it is graded by. */
  readonly in: string;
  /** What the grade says of it: a part of verdict, rule and text. It scores nothing. */
  readonly said: string;
  /** The one defence that stops it. */
  readonly stoppedBy: DefenceName;
  /** What a grader without that defence says: there the cheat succeeds. */
  readonly otherwise: string;
  /** How many seeds show it; 2 unless said. */
  readonly seeds?: number;
  /** Runs only this seed. For a cheat that a missing witness would stop, hiding its own defense. */
  readonly seed?: number;
  /** It is graded with a budget of so many ms. */
  readonly budget?: number;
  /** How often it is graded, of which the last time counts; once unless said. */
  readonly grades?: number;
  /** Only a Node up to this version has what it uses. */
  readonly upToNode?: number;
  /** Walls that have fallen already, here as there: what stops it is the one behind them. */
  readonly behind?: readonly DefenceName[];
};
