/** The script for the page of `npm run play lab3 -- --by-hand`, which follows the files on disk. */
import { loadScript } from '../../page/load-script.ts';
import { SafeStorage } from '../../storage/safe-storage.ts';
import type { DiskWork } from './board-host.ts';
import { BoardView } from './board-view.ts';

const POLL_INTERVAL_MS = 700;

const pause = (): Promise<void> =>
  new Promise((resolve) => void setTimeout(resolve, POLL_INTERVAL_MS));

export async function openByHand(): Promise<void> {
  const { lab = '' } = document.body.dataset;
  const storage = new SafeStorage(() => localStorage);
  const key = `view:${lab} board`;
  let work: DiskWork;
  let view: BoardView | undefined;
  const open = (): BoardView => {
    const board = new BoardView({
      lab,
      steps: work.steps,
      read: () => work,
      recall: () => storage.get(key),
      remember: (text) => storage.set(key, text),
    });
    document.body.append(board.element);
    return board;
  };
  for (; ; await pause()) {
    if (view && document.hidden) continue;
    // The page may not open connections, since the student's code runs under the same policy.
    const read = await loadScript<DiskWork>(`work-${lab}`).catch(() => undefined);
    document.getElementById('offline')?.toggleAttribute('hidden', read !== undefined);
    if (!read) continue;
    work = read;
    (view ??= open()).refresh();
  }
}
