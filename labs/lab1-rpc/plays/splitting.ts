/** Note 01: one job, on one machine and on five. */
import type { Env, Millis } from '#harness';
import type { Play } from '#kit';
import type { BankStory } from '#kit/lab1';
import { startProgram, definePlay } from './define.ts';

const program = 'the program of plays/splitting.ts';

const WORKERS = ['w1', 'w2', 'w3', 'w4'];
/** How long c1 takes to process each reply, in ms. */
const PER_ANSWER = 0;
/** How long c1 waits before it checks how many parts are done, in ms. */
const PATIENCE = 1000;

type Part = { readonly work: Millis };

/** Processes the parts that it receives one at a time, and reports when each is done. */
function worker(env: Env): void {
  env.net.receive((message, from) =>
    env.spawn('work', async () => {
      await env.work((message as Part).work);
      env.net.send(from, 'done');
    }),
  );
}

/** Does each job alone, then splits it into equal parts and waits for all of them. */
function coordinator(env: Env, jobs: readonly Millis[]): void {
  let done = 0;
  let began = 0;
  env.net.receive(async () => {
    await env.work(PER_ANSWER);
    if (++done === WORKERS.length) env.trace(`split: ${env.now() - began} ms`);
  });
  env.spawn('jobs', async () => {
    for (const job of jobs) {
      began = env.now();
      await env.work(job);
      env.trace(`alone: ${env.now() - began} ms`);
      done = 0;
      began = env.now();
      for (const one of WORKERS) env.net.send(one, { work: job / WORKERS.length });
      await env.sleep(PATIENCE);
      if (done < WORKERS.length) env.trace(`waiting: ${done} of ${WORKERS.length}`);
    }
  });
}

function start(story: BankStory, jobs: readonly Millis[]): void {
  for (const one of WORKERS) startProgram(story, one, worker);
  startProgram(story, 'c1', (env) => coordinator(env, jobs));
}

const split = definePlay({
  id: 'split',
  step: 'A1',
  program,
  opening:
    'c1 has two jobs: one of 400 ms of work, and one of 8 ms. It does each job twice: first ' +
    'alone, then split over four workers, which are 5 ms away. A split job is done when all four ' +
    'have answered.',
  question: 'On its own, c1 takes 400 ms and 8 ms. How long does each job take on four machines?',
  choices: ['100 ms and 2 ms', '110 ms and 12 ms', '400 ms and 8 ms'],
  correct: '110 ms and 12 ms',
  isDecisive: (event) => event.type === 'send',
  answer:
    '110 ms instead of 400, and 12 ms instead of 8. The round trip costs 10 ms, however small ' +
    'the job is. Four machines are 3.6 times as fast as one for the first job, but slower for ' +
    'the second.',
  async run(story) {
    start(story, [400, 8]);
    await story.sleep(2600);
  },
});

const splitCrash = definePlay({
  id: 'split-crash',
  step: 'A1',
  program,
  opening:
    'The 400 ms job is split over four workers again, and each reports "done" when it finishes. ' +
    "This time the network loses w3's message, and w3 crashes at 506 ms.",
  question: 'How much of the job is done, and how much does c1 know about?',
  choices: [
    'Three parts are done, and c1 knows it',
    'All four are done, and c1 knows about three',
    'Three parts are done, and c1 thinks that all four are',
  ],
  correct: 'All four are done, and c1 knows about three',
  isDecisive: (event) => event.type === 'deliver' && event.node === 'c1',
  answer:
    'All four parts are done: w3 finished at 505 ms, but its "done" was lost. c1 has three ' +
    "replies and can't tell whether the fourth part is done or was never started, so it waits " +
    'forever. A single machine would have either finished or crashed.',
  async run(story) {
    start(story, [400]);
    story.nemesis.drop({ from: 'w3' });
    await story.sleep(506);
    story.nemesis.crash('w3');
    await story.sleep(2000);
  },
});

const splitShared = definePlay({
  id: 'split-shared',
  step: 'A1',
  program,
  opening:
    'The 400 ms job is split over four workers. Each should have its own CPU core, but w4 ' +
    'shares its core with a different program and runs at half speed.',
  question: 'Three of four workers are as fast as before. How long does the whole job take?',
  choices: ['About 110 ms', 'About 125 ms', 'About 210 ms'],
  correct: 'About 210 ms',
  isDecisive: (event) => event.type === 'send' && event.node === 'w4',
  answer:
    '210 ms instead of 110, because the job is only as fast as its slowest worker. The workers ' +
    'lost only an eighth of their total capacity, but the job takes nearly twice as long.',
  async run(story) {
    start(story, [400]);
    story.nemesis.beginFault({ kind: 'slow-node', node: 'w4', factor: 2 });
    await story.sleep(1000);
  },
});

export const splitting: readonly Play[] = [split, splitCrash, splitShared];
