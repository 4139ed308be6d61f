/** The API for writing Lab 7 scenarios. */
import { defaultMessageName } from '#harness';
import { countServers } from '../../../kit/count-servers.ts';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { createDefineScenario } from '../../../kit/own-test.ts';
import { lab7Rules } from '../rules/index.ts';
import { createServerBoot } from './boot.ts';
import { runFinalCheck } from './final-check.ts';
import { findStates } from './find-states.ts';
import { labels } from './labels.ts';
import { ProjectStory } from './project-story.ts';
import { varyLateCopies } from './setup.ts';

export { ProjectStory, SLOW_NETWORK } from './project-story.ts';
export { listCallCosts } from './known-costs.ts';
export { defineWorld } from './worlds.ts';

/** Defines a type-checked scenario whose `run` function receives a `ProjectStory`. */
export const defineScenario = createDefineScenario<ProjectStory>();

export const kit: LabKit = {
  rules: lab7Rules,
  createStory(world, scenario, program) {
    const story = new ProjectStory(world, scenario.witnesses, program, scenario);
    story.onStarted = varyLateCopies;
    return story;
  },
  runFinalCheck,
  createBoot: createServerBoot,
  createMessageNamer: () => defaultMessageName,
  labels,
  findStates,
  describeCluster: countServers,
};
