import { beginSteadyCalm, defineScenario, drawTimedJob, finishWithoutRescue } from '#kit/lab2';

export default defineScenario({
  steps: ['C2'],
  points: 0,
  title: 'the job survives crashes when every message takes equally long.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  seeds: 10,
  witnesses: { lost: 'a worker with map output crashed permanently' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    // A steady latency can keep a program's timers in step, so that every retry fails the same way.
    const latency = story.vary('latency', [7.5, 20, 3, dice.between(0.5, 20)]);
    beginSteadyCalm(story, latency);
    const workers = story.vary('workers', [2, 12, dice.integer(3, 11)]);
    const most = latency <= 3 ? 300 : 100;
    const [maps, reducers] = story.vary<readonly [number, number]>('tasks', [
      [4, 2],
      [workers, 1],
      [2, most - 2],
      [most - 1, 1],
      [dice.integer(1, 12), dice.integer(1, 12)],
    ]);
    const work = story.vary('work', [1200, 1200, 1200, 1200, 1200, 1200, 100_000]);
    const times = Array.from({ length: maps }, () => dice.between(1, work / maps));
    story.startJob({ ...drawTimedJob(dice, times, reducers), workers });
    const enough = dice.pick([maps, dice.integer(1, maps)]);
    await story.untilOrDone(() => story.mappedInputs.size >= enough, 2 * work + 60_000);
    await story.sleep(dice.between(0, 3 * latency));
    const holder = story.mapRuns.find(({ isEnded }) => isEnded)?.node ?? 'w1';
    const others = dice.shuffled(story.workers.filter((id) => id !== holder));
    const survivors = dice.pick([1, dice.integer(1, others.length)]);
    for (const victim of [holder, ...others.slice(survivors)]) nemesis.crash(victim);
    story.witness('lost', !story.isDone);
    await finishWithoutRescue(story);
  },
});
