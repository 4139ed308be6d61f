/** Varies the setup of Lab 2's scenarios from seed to seed. */
import { createDice, type Millis } from '#harness';
import { lastStepOf, type Scenario } from '../../../kit/scenario.ts';
import type { Story } from '../../../kit/story.ts';
import { beginSlowCalm, drawDuration, followRun } from '../../../kit/wide/index.ts';
import { FILE_STORE } from './file-store.ts';

/** The nth eligible message (from 0) is copied with probability COPY_RATE / (n + COPY_RATE). */
const COPY_RATE = 6;

/**
 * Returns the default number of reduce tasks for this seed. On some seeds, also makes the network
 * deliver late duplicates. Call it before starting the job.
 */
export function varyJob(story: Story, scenario: Scenario | undefined): number {
  // Don't vary scenarios with extra rules: their limits on speed and reruns were set for a
  // particular job on a quiet network.
  if (!story.variesSetup || !scenario || scenario.extraRules?.length) return 2;
  const mayRepeat = lastStepOf(scenario) >= 'C2' && !scenario.checksEfficiency;
  if (mayRepeat && story.vary('late repeats', [false, false, true, false])) repeatLate(story);
  return story.vary('reduce tasks', [2, 1, 3]);
}

/** Delivers a sample of the messages again, up to five seconds later or when all faults end. */
function repeatLate(story: Story): void {
  const dice = createDice(story.seed, 'late repeats');
  let sent = 0;
  story.on('send', ({ node, to, number, forged }) => {
    if (forged || node === FILE_STORE || to === FILE_STORE) return;
    if (!dice.chance(COPY_RATE / (sent++ + COPY_RATE))) return;
    const copy = story.nemesis.holdCopy({ from: node, to, number });
    void story.sleep(drawDuration(dice, 50, 5000)).then(() => copy.release());
  });
}

/**
 * On a quarter of the seeds, crashes a worker at a random moment in the next `within` ms.
 * The final check doesn't restart it, so the other workers must finish the job.
 */
export function loseWorker(story: Story & { workers: readonly string[] }, within: Millis): void {
  if (story.workers.length < 2 || !story.vary('lost worker', [false, true, false, false])) return;
  const dice = createDice(story.seed, 'lost worker');
  const crash = { kind: 'crash', node: dice.pick(story.workers) } as const;
  followRun(story).after(dice.between(0, within), () => story.world.beginFault(crash));
}

/** Starts a calm period in which every message takes exactly `ms`. */
export function beginSteadyCalm(story: Story, ms: Millis): void {
  beginSlowCalm(story, { latency: { kind: 'uniform', min: ms, max: ms }, loss: 0, duplication: 0 });
}
