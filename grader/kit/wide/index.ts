/** Worlds as wide as a contract: what the workloads and swarms of every lab draw from. */
export { AWKWARD_KEYS, AWKWARD_VALUES, drawKeys, drawText, drawValue } from './awkward-data.ts';
export { drawCount, drawDuration, seedNumber } from './scales.ts';
export { followRun, type Moment, type MomentOptions, type RunFollower } from './run-follower.ts';
export { keepLateCopies, type LateCopies, type LateCopyOptions } from './late-copies.ts';
export {
  restartAtAnyMoment,
  strikeAfterEachKind,
  type Harm,
  type StrikeOptions,
  type Strikes,
} from './strikes.ts';
