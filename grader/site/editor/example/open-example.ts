/** The worked example's page. It runs the code in a worker, so an infinite loop can be stopped. */
import { isolateHistory } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { createCodeSetup } from '../page/code-setup.ts';
import { find, html, onClick } from '../page/elements.ts';
import { guardButton } from '../page/guard-button.ts';
import { SafeStorage } from '../../storage/safe-storage.ts';
import { drawRun } from './draw-run.ts';
import type { ExampleCall, ExampleRun } from './example-run.ts';
import { START_CLIENT } from './start-client.ts';

const KEY = 'view:example text';
/** The storage key for passing A1's starter code to the editor. See `Work.importStarterCode`. */
const START = 'start:labs/lab1-rpc/client.ts';
const MAX_RUN_MS = 10_000;

/** @param script the URL of the worker's script */
function runInWorker(script: string, text: string): Promise<ExampleRun> {
  const worker = new Worker(script);
  let timer: ReturnType<typeof setTimeout> | undefined;
  return new Promise<ExampleRun>((resolve) => {
    const fail = (problem: string): void => resolve({ arrows: [], calls: [], problem });
    worker.onerror = ({ message }) => fail(`The run failed: ${message}`);
    worker.onmessage = ({ data }: MessageEvent<ExampleRun | 'begun'>) => {
      if (data !== 'begun') return resolve(data);
      timer = setTimeout(
        () => fail('Your code did not finish. Check for an infinite loop.'),
        MAX_RUN_MS,
      );
    };
    worker.postMessage(text);
  }).finally(() => {
    clearTimeout(timer);
    worker.terminate();
  });
}

const createCall = ({ title, returned, hasOwnReply }: ExampleCall, index: number): HTMLElement =>
  html(
    'li',
    {},
    html('span', { class: `call${index}` }, title),
    html(
      'span',
      { class: hasOwnReply ? 'right' : 'wrong' },
      returned === undefined ? 'never returns' : `returns ${returned}`,
      hasOwnReply ? ' ✓' : ' ✗',
    ),
  );

function showRun({ arrows, calls, problem, source }: ExampleRun): void {
  find('picture').replaceChildren(...(arrows.length > 0 ? [drawRun(arrows)] : []));
  find('calls').replaceChildren(...calls.map(createCall));
  find('verdict').textContent = problem ?? 'Passed: each call returns its own reply.';
  find('faulty').textContent = source ?? '';
  find('faulty').hidden = !source;
  find('outcome').className = problem === undefined ? 'passed' : 'failed';
  find('onward').hidden = problem !== undefined;
}

/**
 * Grays out the previous result, which may no longer match the code, and shows a status message.
 */
function showWaiting(text: string): void {
  find('verdict').textContent = text;
  find('faulty').hidden = true;
  find('outcome').className = 'old';
  find('onward').hidden = true;
}

export function openExample(workerText: string): void {
  const script = URL.createObjectURL(new Blob([workerText], { type: 'text/javascript' }));
  const storage = new SafeStorage(() => localStorage);
  const original = find('code').textContent.trim();
  find('code').replaceChildren();
  const view = new EditorView({
    parent: find('code'),
    doc: storage.get(KEY) ?? original,
    extensions: [
      createCodeSetup(() => true),
      EditorView.contentAttributes.of({ 'aria-label': 'Client code' }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (!docChanged) return;
        storage.set(KEY, state.doc.toString());
        showWaiting('The code has changed. Run it again.');
      }),
    ],
  });
  const run = async (): Promise<void> => {
    const { doc } = view.state;
    showWaiting('Running…');
    const result = await runInWorker(script, doc.toString());
    if (doc !== view.state.doc) return;
    showRun(result);
    if (result.problem === undefined) storage.set(START, START_CLIENT);
  };
  onClick('run', async () => {
    await run();
    find('verdict').parentElement?.scrollIntoView({ block: 'nearest' });
  });
  onClick('restart', () => {
    const changes = { from: 0, to: view.state.doc.length, insert: original };
    view.dispatch({ changes, annotations: isolateHistory.of('full') });
    view.focus();
    return run();
  });
  guardButton(find('restart'));
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) find('run').click();
  };
  addEventListener('keydown', onKey, true);
  find('loading').remove();
  void run();
}
