/** Helpers shared by this lab's plays. */
import type { TraceEvent } from '#harness';
import { createPlay, type Play, type PlayDefinition } from '#kit';
import type { MapReduceStory } from '#kit/lab2';

/** Matches journal writes, which the plays before part E hide. */
const isOfJournal = ({ type }: TraceEvent): boolean => type === 'save' || type === 'durable';

export const definePlay = (play: PlayDefinition<MapReduceStory>): Play =>
  createPlay(play.step.startsWith('E') ? play : { ...play, isOfLaterStep: isOfJournal });

/** Matches a probe event that reports a task's progress: `map`, `mapped`, `reduced` or `output`. */
export const isProbe =
  (name: string) =>
  (event: TraceEvent): boolean =>
    event.type === 'probe' && event.name === name;

/** Matches the start of the nth run of a map task. */
export const isMapRun =
  (nth: number) =>
  (event: TraceEvent): boolean =>
    event.type === 'probe' &&
    event.name === 'map' &&
    (event.data as { readonly run: number }).run === nth;

/** Two files that are short enough to count by hand. */
export const TWO_FILES = { a: 'the cat the dog', b: 'the cat' };
export const FOUR_FILES = { ...TWO_FILES, c: 'a dog', d: 'a cat' };
