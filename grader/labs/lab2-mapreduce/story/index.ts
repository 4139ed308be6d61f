/** The API that Lab 2's scenarios import from `#kit/lab2`. */
import type { LabKit } from '../../../kit/lab-kit.ts';
import { createDefineScenario } from '../../../kit/own-test.ts';
import { lab2Rules } from '../rules/index.ts';
import { createMapReduceBoot } from './boot.ts';
import { runFinalCheck } from './final-check.ts';
import { findStates } from './find-states.ts';
import { createMessageNamer, labels } from './labels.ts';
import { MapReduceStory } from './map-reduce-story.ts';
import { FILE_STORE } from './file-store.ts';
import { proposeSmallerJobs } from './smaller-jobs.ts';

export { drawBadNetwork } from '../../../kit/bad-network.ts';
export { FILE_STORE, parseWrite, type OutputChange } from './file-store.ts';
export { COORDINATOR, MapReduceStory, type JobSetup } from './map-reduce-story.ts';
export { finishWithoutRescue } from './final-check.ts';
export { loseBackups } from './lose-backups.ts';
export { beginSteadyCalm, loseWorker } from './setup.ts';
export { runSequentially } from './sequential.ts';
export {
  crashDuringWrite,
  harassJob,
  loseEachKindOfMessage,
  strikeOneTask,
} from './wide-faults.ts';
export { dealIntoFiles, drawJob, drawPairLines, drawTimedJob, runLargeJob } from './wide-jobs.ts';

/** The event limit is high because a program may poll every few ms throughout a long timeout. */
const LIMITS = { events: 600_000 };

/** Defines a Lab 2 scenario, whose `run` receives a `MapReduceStory`. */
export const defineScenario = createDefineScenario<MapReduceStory>({ limits: LIMITS });

export const kit: LabKit = {
  rules: lab2Rules,
  createStory: (world, scenario, program) =>
    Object.assign(new MapReduceStory(world, scenario.witnesses, program), { scenario }),
  runFinalCheck,
  createBoot: createMapReduceBoot,
  simplifyRoles: proposeSmallerJobs,
  reliableNodes: [FILE_STORE],
  createMessageNamer,
  labels,
  findStates,
};
