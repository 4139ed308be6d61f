import type { Millis } from '#harness';
import { formatMs } from './values.ts';

/** A wait of a scenario that timed out. */
export type Timeout = {
  readonly since: Millis;
  readonly until: Millis;
  /** What the scenario waited for, if it said so. */
  readonly what: string | undefined;
  /** The scenario's latest note when the wait began. */
  readonly stage: string | undefined;
};

/** Returns a sentence for the report of a scenario that could not be judged. */
export function describeTimeout({ since, until, what, stage }: Timeout, seed: number): string {
  const opening = `With seed ${seed}, the scenario last waited ${formatMs(until - since)}`;
  const outcome = `and gave up at ${formatMs(until)}`;
  if (what !== undefined) return `${opening} for ${what}, ${outcome}.`;
  const place = stage === undefined ? '' : ` That was after its note "${stage}"`;
  return `${opening} for your program, ${outcome}.${place}`;
}
