import { defineScenario, strikeOneTask, type MapReduceStory } from '#kit/lab2';
import { followRun, seedNumber, strikeAfterEachKind } from '#kit/wide';

/** Each run targets every fourth kind of message or save, so four runs cover them all. */
const RUNS = 4;
/** If no worker has crashed for this many ms, assume that no new kinds of event are coming. */
const LULL = 8000;

/** The first 12 seeds cover each kind of event three times. The last four run `failOneTask`. */
const SEEDS = 4 * RUNS;

async function failOneTask(story: MapReduceStory, nth: number): Promise<void> {
  await strikeOneTask(story, nth % 2 === 0 ? 'map' : 'reduce', nth < 2 ? 'death' : 'crash');
  await story.finishJob();
}

export default defineScenario({
  steps: ['C2'],
  points: 2,
  title: 'the job finishes no matter when or how often workers crash.',
  note: '09-mapreduce#execute-again',
  shape: 'swarm',
  seeds: SEEDS,
  witnesses: { deaths: 'three workers crashed permanently, and the job finished' },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    const nth = ((seedNumber(story) - 1) % SEEDS) - 3 * RUNS;
    if (nth >= 0) return failOneTask(story, nth);
    const lengths = Array.from({ length: dice.integer(3, 7) }, () => dice.integer(20, 60));
    story.startJob({ lengths, reducers: dice.integer(1, 3), workers: 7 });
    // Let all nodes start first, because the timing rules apply only after that.
    await story.sleep(0.01);
    const chosen = new Map<string, boolean>();
    const maxDeaths = story.workers.length - 1;
    const deaths = strikeAfterEachKind(followRun(story), {
      victims: story.workers,
      harms: ['death'],
      maxDeaths,
      maxDown: maxDeaths,
      chance(_nth, kind) {
        if (!chosen.has(kind)) chosen.set(kind, (chosen.size + seedNumber(story)) % RUNS === 0);
        return chosen.get(kind) && !deaths.some((death) => death.kind === kind) ? 1 : 0;
      },
    });
    await story.untilBegun();
    for (let seen = -1; seen < deaths.length && !story.isDone;) {
      seen = deaths.length;
      await story.untilOrDone(() => deaths.length > seen, LULL);
    }
    story.witness('deaths', (await story.finishJob()) && deaths.length >= 3);
  },
});
