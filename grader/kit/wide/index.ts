/**
 * `#kit/wide`: generates unusual but legal workloads and faults for scenarios (simulated tests).
 * @example
 *   const run = followRun(story); // Watches the run's events.
 *   restartAtAnyMoment(run, { victims: ['n1', 'n2'] });
 *   keepLateCopies(run); // Delivers stale duplicates of messages.
 */

// Edge-case keys and values. The `draw…` functions pick at random, using the run's seed.
export { AWKWARD_KEYS, AWKWARD_VALUES, drawKeys, drawText, drawValue } from './awkward-data.ts';
// Random counts and durations that span several orders of magnitude.
export { drawCount, drawDuration, seedNumber } from './scales.ts';
// Large workloads, with counts just above limits that programs often hard-code, such as 128.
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
// Lets the final check begin while faults are still active.
export { sleepThroughFaults } from '../bare-majority.ts';
// Ends all faults, but leaves the network slow.
export { beginSlowCalm } from './slow-calm.ts';
// Pairs of strings that collide when they are joined into one key.
export { splitTexts, type TextPair } from './colliding-strings.ts';
// Triggers faults in response to what the nodes do, rather than at fixed times.
export { followRun, type Moment, type MomentOptions, type RunFollower } from './run-follower.ts';
// Stale duplicates of messages.
export { keepLateCopies, type LateCopies, type LateCopyOptions } from './late-copies.ts';
// Crashes, pauses or isolates a node right after it sends, receives or saves something.
export {
  restartAtAnyMoment,
  strikeAfterEachKind,
  strikeEachTime,
  type Harm,
  type StrikeOptions,
  type Strikes,
} from './strikes.ts';
