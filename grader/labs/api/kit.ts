/** `#kit`: the API for running a scenario on a program, in open tests, custom tests and plays. */
export {
  findLab,
  loadKit,
  recordScenario,
  runScenario,
  type RunOutcome,
  type RunScenarioOptions,
  type ScenarioRun,
  type TraceEvent,
} from '../run-scenario.ts';
export {
  ONE_WAY_LATENCY,
  createPlay,
  defineExperiment,
  isNote,
  quietNetwork,
  type Experiment,
  type PlayDefinition,
} from '../../kit/plays.ts';

// Like their namesakes in the two files above, but these also accept their older forms.
export { loadProgram, type Play } from '../former-names/kit.ts';

export * from '../former-names/kit.ts'; // Deprecated aliases.
