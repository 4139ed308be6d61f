import { BUNDLER_SCRIPT, nameBoardScript } from '../grading/page-grade.ts';
import { loadText } from '../grading/page-grader.ts';
import type {
  BoardAnswer,
  BoardRequest,
  FromBoardWorker,
  ToBoardWorker,
} from './board-messages.ts';

const ASSETS = 'assets/';

/** The page's connection to the board's worker. Wait for each answer before the next request. */
export class BoardClient {
  onLoadBundler = (): void => {};
  readonly #lab: string;
  #worker: Worker | undefined;

  constructor(lab: string) {
    this.#lab = lab;
  }

  async #start(): Promise<Worker | undefined> {
    const text = await loadText(ASSETS, nameBoardScript(this.#lab));
    if (text === undefined) return undefined;
    const worker = new Worker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })));
    worker.postMessage({ type: 'script', text } satisfies ToBoardWorker);
    return worker;
  }

  async play(request: BoardRequest): Promise<BoardAnswer> {
    const worker = (this.#worker ??= await this.#start());
    if (!worker)
      return { problem: { text: 'The board could not be loaded. Please reload the page.' } };
    const send = (message: ToBoardWorker): void => worker.postMessage(message);
    return new Promise((resolve) => {
      worker.onerror = (error) => {
        error.preventDefault();
        worker.terminate();
        this.#worker = undefined;
        const why = error.message ?? 'no worker started';
        resolve({ problem: { text: `The board does not run in this browser: ${why}` } });
      };
      worker.onmessage = ({ data }: MessageEvent<FromBoardWorker>) => {
        if (data.type === 'answer') return resolve(data.answer);
        this.onLoadBundler();
        void loadText(ASSETS, BUNDLER_SCRIPT).then((text) => send({ type: 'bundler', text }));
      };
      send({ type: 'play', request });
    });
  }
}
