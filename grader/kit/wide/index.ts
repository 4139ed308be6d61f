/** Workload and fault generators that cover the full range of what a lab's contract allows. */
export { AWKWARD_KEYS, AWKWARD_VALUES, drawKeys, drawText, drawValue } from './awkward-data.ts';
export { drawCount, drawDuration, seedNumber } from './scales.ts';
export {
  isNthSeed,
  OVER_10,
  OVER_128,
  OVER_256,
  OVER_1024,
  repeatInBatches,
  restartAgainAndAgain,
  waitWhileProgressing,
} from './round-limits.ts';
export { hopBetweenMajorities, limitToGroup, type Group } from './majorities.ts';
export { beginSlowCalm } from './slow-calm.ts';
export { splitTexts, type TextPair } from './split-texts.ts';
export { followRun, type Moment, type MomentOptions, type RunFollower } from './run-follower.ts';
export { keepLateCopies, type LateCopies, type LateCopyOptions } from './late-copies.ts';
export {
  restartAtAnyMoment,
  strikeAfterEachKind,
  strikeEachTime,
  type Harm,
  type StrikeOptions,
  type Strikes,
} from './strikes.ts';
