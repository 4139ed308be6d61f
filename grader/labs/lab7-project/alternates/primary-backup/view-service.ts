/** The view service: a single server that appoints the primary and backup. It stores no data. */
import type { Millis, NodeId } from '#harness';
import type { ServerEnv, View } from './protocol.ts';

export const PING_INTERVAL: Millis = 300;
/** A false suspicion causes an unnecessary view change, but never a wrong result. */
const SUSPECT_AFTER: Millis = 4 * PING_INTERVAL;

export const createFirstView = ([primary = '', backup]: readonly NodeId[]): View => ({
  number: 1,
  primary,
  backup: backup ?? null,
});

/** @param holders the servers that may become primary or backup */
export function serveViews(env: ServerEnv, holders: readonly NodeId[]): void {
  const heardAt = new Map(holders.map((id) => [id, env.now()]));
  let view = createFirstView(holders);
  let readyView = 0;

  const isAlive = (id: NodeId): boolean => env.now() - (heardAt.get(id) ?? 0) < SUSPECT_AFTER;

  function chooseView(): View {
    const backup = view.backup !== null && isAlive(view.backup) ? view.backup : null;
    // Only a backup that has been brought up to date knows all that was answered.
    const takesOver = backup !== null && !isAlive(view.primary) && readyView === view.number;
    if (backup !== null && !takesOver) return view;
    const primary = takesOver ? backup : view.primary;
    const spare = holders.find((id) => id !== primary && isAlive(id)) ?? null;
    if (!takesOver && spare === view.backup) return view;
    return { number: view.number + 1, primary, backup: spare };
  }

  env.rpc.handle('Ping', ({ ready }, from) => {
    heardAt.set(from, env.now());
    readyView = Math.max(readyView, ready);
    view = chooseView();
    return view;
  });
}
