/**
 * A sketch of primary-backup for one key. Clients must call the primary. It has no call IDs and no
 * disk, and a view can change before its backup has the state, so it wouldn't pass part C.
 */
import type { Env, NodeId } from '#harness';
import type { Register, Start, Text, Value } from '../types.ts';

type View = { readonly view: number; readonly primary: NodeId; readonly backup: NodeId };

interface Protocol {
  Ping(args: null): View;
  Transfer(args: { view: number; state: Value }): boolean;
  Forward(args: { view: number; put?: Text }): boolean;
}

const VIEW_SERVICE = 'n4';
const FIRST_VIEW: View = { view: 1, primary: 'n1', backup: 'n2' };
const PING_PERIOD = 50;
const SILENCE = 120;
const SOON = { timeout: 20 };

/** If the primary is silent, the backup takes its place, and the spare n3 becomes the backup. */
function serveViews(env: Env<Protocol>): void {
  let current = FIRST_VIEW;
  let lastPing = 0;
  env.rpc.handle('Ping', (_, from) => {
    if (from === current.primary) lastPing = env.now();
    if (current === FIRST_VIEW && env.now() - lastPing > SILENCE) {
      current = { view: 2, primary: current.backup, backup: 'n3' };
      env.trace(`${FIRST_VIEW.primary} is silent`, current);
    }
    return current;
  });
}

function createServer(env: Env<Protocol>, readsAlone: boolean): Register {
  let current = FIRST_VIEW;
  let state: Value = null;

  /** Retries a request until the backup accepts it. */
  async function tellBackup(send: () => Promise<boolean | undefined>): Promise<void> {
    while (!(await send())) await env.sleep(PING_PERIOD);
  }
  const forward = (call: { put?: Text }): Promise<void> =>
    tellBackup(() =>
      env.rpc.call(current.backup, 'Forward', { view: current.view, ...call }, SOON),
    );

  env.rpc.handle('Forward', ({ view, put }) => {
    if (view === current.view) state = put ?? state;
    return view === current.view;
  });
  env.rpc.handle('Transfer', (args) => {
    if (args.view === current.view) state = args.state;
    return args.view === current.view;
  });
  env.spawn('ping', async () => {
    while (env.id !== VIEW_SERVICE) {
      await env.sleep(PING_PERIOD);
      const known = current.view;
      current = (await env.rpc.call(VIEW_SERVICE, 'Ping', null, SOON)) ?? current;
      const { view, primary, backup } = current;
      if (view > known && primary === env.id)
        await tellBackup(() => env.rpc.call(backup, 'Transfer', { view, state }, SOON));
    }
  });
  return {
    claim: { survives: [] },
    async get() {
      if (!readsAlone) await forward({});
      return state;
    },
    async put(_key, value) {
      await forward({ put: value });
      state = value;
    },
  };
}

export const createPrimaryBackup =
  ({ readsAlone }: { readonly readsAlone: boolean }): Start =>
  (env) => {
    if (env.id === VIEW_SERVICE) serveViews(env);
    return createServer(env, readsAlone);
  };
