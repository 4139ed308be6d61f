/** Plays for parts A and B: how a job runs when nothing fails. */
import type { TraceEvent } from '#harness';
import type { Play } from '#kit';
import { definePlay, isProbe, TWO_FILES } from './define.ts';

/** A message to or from the shared file system. */
const isFileMessage = (event: TraceEvent): boolean =>
  event.type === 'send' && (event.node === 'files' || event.to === 'files');

const isWriteRequest = (event: TraceEvent): boolean =>
  event.type === 'send' &&
  event.to === 'files' &&
  JSON.stringify(event.message).includes('WriteFile');

const job = definePlay({
  id: 'job',
  // Before B2, the student's code uses a single worker, so there is no shuffle to show.
  step: 'B2',
  opening:
    'Two workers count the words of two short files, a and b. There are two reduce tasks, so ' +
    'there will be two output files.',
  question:
    'Both files have been mapped, and both contain the word "cat". How are its two counts ' +
    'combined?',
  choices: [
    'One worker fetches both counts from the map workers',
    'The coordinator adds them up',
    'The worker that mapped "cat" first adds them up',
  ],
  correct: 'One worker fetches both counts from the map workers',
  isDecisive: (event) => event.type === 'send' && isFetch(event.message),
  focus: { hide: [isFileMessage, 'invoke'] },
  answer:
    'The worker that reduces "cat" fetches its partition of each map task\'s output. This ' +
    'exchange of Fetch messages is called the shuffle: every reduce task needs part of the ' +
    'output of every map task.',
  async run(story) {
    story.startJob({ inputs: TWO_FILES, workers: 2 });
    let isCatReduced = false;
    story.onProbe('reduced', ({ data }) => {
      isCatReduced ||= (data as { readonly key: string }).key === 'cat';
    });
    await story.untilOrDone(() => isCatReduced);
  },
});

const isFetch = (message: unknown): boolean =>
  (message as { readonly method?: string } | null)?.method === 'Fetch';

const halfAFile = definePlay({
  id: 'half-a-file',
  step: 'A3',
  misreading: 'mr-02-writes-the-output-directly',
  opening: 'A worker writes its result to out-0. Writing a file takes a moment.',
  question: 'What does a reader of out-0 find at this moment?',
  choices: ['Nothing: there is no file yet', 'The first half of the result', 'All of the result'],
  correct: 'The first half of the result',
  isDecisive: isProbe('output'),
  focus: { hide: ['send', 'invoke'], keep: [isWriteRequest] },
  answer:
    'The first half of the result, with no sign that the file is incomplete. If the worker ' +
    'crashes now, the file stays that way forever.',
  async run(story) {
    story.startJob({ inputs: TWO_FILES, reducers: 1 });
    await story.untilDone();
  },
});

const tooEarly = definePlay({
  id: 'too-early',
  step: 'B2',
  misreading: 'mr-01-reduces-before-the-last-map',
  opening:
    'File a is long and file b is short. The worker that mapped b finishes first and is ' +
    'assigned the reduce task.',
  question:
    'This worker reduces the word "the", which is in both files. Which count will it write?',
  choices: ['The count in a', 'The count in b', 'The total for both files'],
  correct: 'The count in b',
  isDecisive: isProbe('reduced'),
  focus: { hide: [isFileMessage, 'invoke'] },
  answer:
    'Only the count in b, because w1 is still mapping a. Any map task can emit a pair for any ' +
    'key, so a reduce task has to wait for all map tasks.',
  async run(story) {
    const inputs = { a: 'the '.repeat(60), b: 'the cat' };
    story.startJob({ inputs, reducers: 1, workers: 2 });
    await story.untilDone();
  },
});

export const oneJob: readonly Play[] = [job, halfAFile, tooEarly];
