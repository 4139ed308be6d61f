import {
  beginSteadyCalm,
  COORDINATOR,
  defineScenario,
  drawTimedJob,
  finishWithoutRescue,
} from '#kit/lab2';
import { drawDuration } from '#kit/wide';

export default defineScenario({
  steps: ['E2'],
  points: 0,
  title: 'after all nodes crash, the coordinator and any one worker finish the job.',
  note: '09-mapreduce#the-journal',
  shape: 'swarm',
  seeds: 6,
  witnesses: { all: 'all nodes crashed while the job ran' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const latency = story.vary('latency', [20, dice.between(0.5, 20)]);
    beginSteadyCalm(story, latency);
    const workers = story.vary('workers', [12, 1, dice.integer(2, 11)]);
    const times = Array.from({ length: dice.integer(1, 14) }, () => dice.between(1, 200));
    story.startJob({ ...drawTimedJob(dice, times, dice.pick([1, 4, 12])), workers });
    const enough = dice.pick([times.length, dice.integer(1, times.length)]);
    await story.untilOrDone(() => story.mappedInputs.size >= enough);
    await story.sleep(dice.between(0, 10 * latency));
    story.witness('all', !story.isDone);
    const crashes = dice.shuffled(story.workers).map((id) => nemesis.crash(id));
    const returning = crashes.slice(0, dice.pick([1, dice.integer(1, workers)]));
    for (const crash of dice.shuffled([nemesis.crash(COORDINATOR), ...returning])) {
      await story.sleep(drawDuration(dice, 1, 5000));
      crash.end();
    }
    await finishWithoutRescue(story);
  },
});
