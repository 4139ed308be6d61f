/** The entry point for the grader worker and its hosts, which share a script to save a download. */
import { serveTasks } from '../host/serve-tasks.ts';
import { HOST_NAME, WorkerHosts } from '../host/worker-host.ts';
import { UsageError } from '../../../../util/usage-error.ts';
import { provideFullBundler } from '../stand-ins/run-bundler.ts';
import type { FromGrader, PageEvent, PageRequest, ToGrader } from '../page-grade.ts';
import { LabGrader } from './lab-grader.ts';
import type { PackedLab } from './packed-lab.ts';

const send = (message: FromGrader): void => postMessage(message);
const emit = (event: PageEvent): void => send({ type: 'event', event });

const describeFailure = (error: unknown): string =>
  error instanceof UsageError
    ? error.message
    : `Not graded because of an error in the grader, not in your code: ${String(error)}`;

function serveGrades(packed: PackedLab): void {
  let grader: LabGrader | undefined;
  let stop = new AbortController();
  let takeBundler: (text: string | undefined) => void = () => {};
  provideFullBundler(() => {
    emit({ type: 'loading-bundler' });
    return new Promise((resolve) => (takeBundler = resolve));
  });
  const grade = async (request: PageRequest): Promise<void> => {
    stop = new AbortController();
    try {
      if (!grader) throw new Error('the worker has not been given its script');
      send({ type: 'result', result: await grader.grade(request, stop.signal, emit) });
    } catch (error) {
      send({ type: 'failed', sentence: describeFailure(error) });
    }
  };
  addEventListener('message', ({ data }: MessageEvent<ToGrader>) => {
    if (data.type === 'script') grader = new LabGrader(packed, new WorkerHosts(data.text));
    else if (data.type === 'grade') void grade(data.request);
    else if (data.type === 'stop') stop.abort();
    else takeBundler(data.text);
  });
}

export function serveWorker(packed: PackedLab): void {
  if (self.name === HOST_NAME) serveTasks(packed);
  else serveGrades(packed);
}
