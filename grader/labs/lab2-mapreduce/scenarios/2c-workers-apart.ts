import {
  beginSteadyCalm,
  COORDINATOR,
  defineScenario,
  drawTimedJob,
  finishWithoutRescue,
} from '#kit/lab2';

const CASES = {
  someLinks: {
    seeds: [3],
    every: 3,
    shuffle: 'all apart',
    name: 'only some links are cut, in one direction',
  },
  crash: {
    seeds: [4],
    every: 5,
    shuffle: 'one worker',
    name: 'a worker crashes after the map phase',
  },
  cutOff: {
    seeds: [5],
    every: 5,
    shuffle: 'one worker',
    name: 'a worker is cut off from the coordinator',
  },
};

export default defineScenario({
  steps: ['C2'],
  points: 0,
  title: 'the job finishes no matter which workers can reach each other, even if one fails.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  // Seed 11 catches concurrent fetches that undo each other's change of route.
  seeds: 11,
  cases: CASES,
  witnesses: { cut: 'a message between two workers was lost' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const latency = story.vary('latency', [3, 20]);
    beginSteadyCalm(story, latency);
    const [workers, maps, reducers] = story.vary<readonly [number, number, number]>('job', [
      [6, 30, 6],
      [2, 4, 96],
      [12, dice.integer(12, 24), 1],
      [dice.integer(2, 12), dice.integer(2, 12), dice.integer(1, 12)],
      [dice.integer(2, 12), latency <= 3 ? 298 : 98, 2],
    ]);
    const times = Array.from({ length: maps }, () => dice.between(1, 3000 / maps));
    story.startJob({ ...drawTimedJob(dice, times, reducers), workers });
    story.on('drop', ({ from, to }) => story.witness('cut', ![from, to].includes(COORDINATOR)));
    // Cut either every link between workers, or a random sample of them in one direction.
    const isTotal = !story.isCase(CASES.someLinks);
    for (const from of story.workers) {
      const to = story.workers.filter((id) => id !== from && (isTotal || dice.chance(0.3)));
      if (to.length > 0) nemesis.beginFault({ kind: 'one-way', from: [from], to });
    }
    await story.untilOrDone(() => story.mappedInputs.size === maps);
    const victim = dice.pick(story.workers);
    if (story.isCase(CASES.crash)) nemesis.crash(victim);
    if (story.isCase(CASES.cutOff)) nemesis.cut(victim, COORDINATOR);
    await finishWithoutRescue(story);
  },
});
