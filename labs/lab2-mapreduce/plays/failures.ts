/** Plays for parts C to E: crashes and stragglers. */
import type { TraceEvent } from '#harness';
import type { Play } from '#kit';
import { COORDINATOR } from '#kit/lab2';
import { definePlay, FOUR_FILES, isMapRun, isProbe, TWO_FILES } from './define.ts';

/** A message to or from the shared file system. */
const isFileMessage = (event: TraceEvent): boolean =>
  event.type === 'send' && (event.node === 'files' || event.to === 'files');

/** Matches w1's report of missing map output. Your protocol may use a different field name. */
const isLossReport = (event: TraceEvent): boolean =>
  event.type === 'send' &&
  event.node === 'w1' &&
  event.to === COORDINATOR &&
  JSON.stringify(event.message).includes('"missing"');

const crashAfterMap = definePlay({
  id: 'crash-after-map',
  step: 'C2',
  opening:
    'Two workers have mapped two files each. Then w2 crashes permanently, and w1 is assigned ' +
    'the reduce task.',
  question: 'How many map tasks have to run again: none, one or two?',
  choices: ['None', 'One', 'Two'],
  correct: 'Two',
  isDecisive: (event) => event.type === 'drop' && event.to === 'w2',
  focus: { hide: ['send', 'invoke', isProbe('map'), isProbe('reduced')], keep: [isLossReport] },
  answer:
    "Two. Their output was in w2's memory, and a reduce task needs part of every map task's " +
    'output. Reduce output is stored in the shared file system, so a completed reduce task ' +
    'never has to run again.',
  async run(story) {
    story.startJob({ inputs: FOUR_FILES, reducers: 1, workers: 2 });
    await story.untilOrDone(() => story.mappedInputs.size === 4);
    story.nemesis.crash('w2');
    // The timeline may truncate this reply, so explain it in a note.
    let isLossReported = false;
    story.on('send', (event) => {
      isLossReported ||= isLossReport(event);
    });
    await story.untilOrDone(() => isLossReported);
    if (isLossReported) story.note('Here w1 reports that it cannot fetch map output from w2.');
    await story.untilDone();
  },
});

const straggler = definePlay({
  id: 'straggler',
  step: 'D1',
  opening:
    'Three workers map four files. w3 has become fifty times slower, perhaps because its disk ' +
    'is failing or another program is using its CPU, but it still replies to requests.',
  question: 'How much longer will the job take?',
  choices: ['A third longer', 'Twice as long', 'Fifty times as long'],
  correct: 'A third longer',
  isAboutReference: true,
  isDecisive: isMapRun(2),
  focus: { hide: ['send', 'invoke', isProbe('reduced')] },
  answer:
    "A third longer. w3 still replies, so it doesn't look crashed. But an idle " +
    'worker runs a backup of the same task, and the coordinator uses the first result.',
  async run(story) {
    story.startJob({ inputs: FOUR_FILES, reducers: 1, workers: 3 });
    story.nemesis.beginFault({ kind: 'slow-node', node: 'w3', factor: 50 });
    await story.untilDone();
  },
});

const coordinatorCrash = definePlay({
  id: 'coordinator-crash',
  step: 'E1',
  opening:
    'The coordinator crashes after both files have been mapped. It restarts 50 ms later with ' +
    'only the state on its disk.',
  question: 'How many files will be mapped again?',
  choices: ['None', 'One', 'Both'],
  correct: 'None',
  isDecisive: (event) => event.type === 'start' && event.node === COORDINATOR && event.life > 1,
  focus: { hide: [isFileMessage, 'deliver', 'invoke', isProbe('map'), isProbe('reduced')] },
  answer:
    'None. The journal records that both map tasks are completed, and by which workers. Those ' +
    'workers still have the output, so the coordinator continues with the reduce task.',
  async run(story) {
    story.startJob({ inputs: TWO_FILES, reducers: 1, workers: 2 });
    await story.untilOrDone(() => story.mappedInputs.size === 2);
    // Give the coordinator time to receive the result and save it.
    await story.sleep(8);
    story.nemesis.crash(COORDINATOR, { for: 50 });
    await story.untilDone();
  },
});

export const failures: readonly Play[] = [crashAfterMap, straggler, coordinatorCrash];
