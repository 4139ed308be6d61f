/** Workload and fault generators that cover the full range of what a lab's contract allows. */

// Edge-case keys and values. To *draw* is to pick at random, using the seed.
export { AWKWARD_KEYS, AWKWARD_VALUES, drawKeys, drawText, drawValue } from './awkward-data.ts';
// Random counts and durations that span several orders of magnitude.
export { drawCount, drawDuration, seedNumber } from './scales.ts';
// Large workloads, with counts just above common hidden limits such as 128.
export {
  isNthSeed,
  OVER_10,
  OVER_128,
  OVER_256,
  OVER_1024,
  repeatInBatches,
  restartAgainAndAgain,
  waitWhileProgressing,
} from './large-workloads.ts';
// Partitions in which only one group of servers can communicate.
export { hopBetweenMajorities, limitToGroup, type Group } from './majorities.ts';
// A *calm* period (no faults) on a slow network.
export { beginSlowCalm } from './slow-calm.ts';
// Pairs of strings that collide when they are joined into one key.
export { splitTexts, type TextPair } from './colliding-strings.ts';
// Triggers faults in response to what the nodes do, rather than at fixed times.
export { followRun, type Moment, type MomentOptions, type RunFollower } from './run-follower.ts';
// Stale duplicates of messages.
export { keepLateCopies, type LateCopies, type LateCopyOptions } from './late-copies.ts';
// A *strike* crashes, pauses or isolates a node right after it does something.
export {
  restartAtAnyMoment,
  strikeAfterEachKind,
  strikeEachTime,
  type Harm,
  type StrikeOptions,
  type Strikes,
} from './strikes.ts';
