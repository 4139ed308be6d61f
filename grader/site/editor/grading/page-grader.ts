/**
 * The main thread's interface to the grader. Workers do the grading, so the page stays responsive.
 * The page starts one worker for the grader (worker/), which starts more as the hosts that run the
 * program (host/). All of them load `assets/grader-labN.js`.
 *
 * A small bundler (bundler/) handles typical programs. The page downloads esbuild only if a program
 * fails to build, uses unusual syntax, or depends on the student's own earlier labs. A worker has
 * no debugger and no CPU clock, so infinite loops are found by a counter that is added to every
 * loop and function of the program.
 */
import {
  BUNDLER_SCRIPT,
  nameGraderScript,
  SCRIPTS_VARIABLE,
  type FromGrader,
  type PageGrader,
  type PageRequest,
  type PageResult,
  type ToGrader,
} from './page-grade.ts';

type Watch = NonNullable<Parameters<PageGrader['grade']>[1]>;

/** A worker that doesn't respond to `stop` within this time is terminated. */
const MAX_STOP_MS = 3000;

/** Loads a worker's source code through a script tag. Resolves to undefined on failure. */
export function loadText(assets: string, name: string): Promise<string | undefined> {
  const script = Object.assign(document.createElement('script'), { src: `${assets}${name}.js` });
  return new Promise((resolve) => {
    script.onload = script.onerror = () => {
      const texts = Reflect.get(globalThis, SCRIPTS_VARIABLE) as Record<string, string> | undefined;
      script.remove();
      resolve(texts?.[name]);
    };
    document.head.append(script);
  });
}

class WorkerGrader implements PageGrader {
  readonly #lab: string;
  readonly #assets: string;
  #script: Promise<string | undefined> | undefined;
  #url: string | undefined;
  #worker: Worker | undefined;
  /** The latest request's abort controller, and a promise that resolves when it has finished. */
  #latest: { readonly stop: AbortController; readonly ended: Promise<unknown> } | undefined;
  #fail: ((sentence: string) => void) | undefined;

  constructor(lab: string, assets: string) {
    this.#lab = lab;
    this.#assets = assets;
  }

  grade(request: PageRequest, { signal, onEvent = () => {} }: Watch = {}): Promise<PageResult> {
    const before = this.#latest;
    before?.stop.abort();
    const stop = new AbortController();
    if (signal?.aborted) stop.abort();
    signal?.addEventListener('abort', () => stop.abort(), { once: true });
    const result = Promise.resolve(before?.ended)
      .then(() => this.#startWorker(stop.signal))
      .then((worker) => this.#ask(worker, request, { signal: stop.signal, onEvent }));
    this.#latest = { stop, ended: result.catch(() => {}) };
    return result;
  }

  async #startWorker(signal: AbortSignal): Promise<Worker> {
    if (this.#worker) return this.#worker;
    const stopped = new Promise<false>((resolve) => {
      if (signal.aborted) resolve(false);
      signal.addEventListener('abort', () => resolve(false));
    });
    this.#script ??= loadText(this.#assets, nameGraderScript(this.#lab));
    const text = await Promise.race([stopped, this.#script]);
    if (text === false) throw new Error('Stopped before the grader finished loading.');
    if (text === undefined) {
      this.#script = undefined;
      throw new Error('The grader could not be loaded. Check your connection and try again.');
    }
    this.#url ??= URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
    this.#worker = new Worker(this.#url);
    this.#worker.postMessage({ type: 'script', text } satisfies ToGrader);
    return this.#worker;
  }

  async #ask(worker: Worker, request: PageRequest, watch: Required<Watch>): Promise<PageResult> {
    const send = (message: ToGrader): void => worker.postMessage(message);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = (): void => {
      send({ type: 'stop' });
      timer = setTimeout(() => this.#endWorker('Stopped before results were ready.'), MAX_STOP_MS);
    };
    try {
      return await new Promise<PageResult>((resolve, reject) => {
        this.#fail = (sentence) => reject(new Error(sentence));
        worker.onerror = (error) => {
          error.preventDefault();
          this.#endWorker(
            `The grader does not run in this browser: ${error.message ?? 'no worker started'}`,
          );
        };
        worker.onmessage = ({ data }: MessageEvent<FromGrader>) => {
          if (data.type === 'result') {
            resolve(data.result);
            // If grading was stopped before any scenario finished, the bundler may be stuck, so
            // discard this worker.
            if (data.result.grade.stopped && data.result.grade.rows.length === 0)
              this.#endWorker('');
            return;
          }
          if (data.type === 'failed') return reject(new Error(data.sentence));
          if (data.event.type === 'loading-bundler')
            void loadText(this.#assets, BUNDLER_SCRIPT).then((text) =>
              send({ type: 'bundler', text }),
            );
          watch.onEvent(data.event);
        };
        send({ type: 'grade', request });
        if (watch.signal.aborted) stop();
        watch.signal.addEventListener('abort', stop);
      });
    } finally {
      clearTimeout(timer);
      watch.signal.removeEventListener('abort', stop);
    }
  }

  /** Terminates the grader worker, along with its hosts, and rejects any pending request. */
  #endWorker(sentence: string): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#fail?.(sentence);
  }

  close(): void {
    this.#latest?.stop.abort();
    this.#endWorker('The grader was closed.');
  }
}

/** @param assets the URL prefix for the site's scripts */
export const createPageGrader = (lab: string, assets = 'assets/'): PageGrader =>
  new WorkerGrader(lab, assets);
