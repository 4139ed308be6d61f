/** Before step C2: snapshots include the data, but not the sessions. */
import type { Plain } from '#harness';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import type { KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { partsWithAllSessions } from './c3-keeps-all-sessions.ts';

class SavesDataAlone extends KvServer {
  override snapshot(): Plain {
    return { ...(this.state as KvData), sessions: [] };
  }
}

export const start = startWith({
  ...partsWithAllSessions,
  createServer: (env, servers, createRaft) =>
    new SavesDataAlone(env, servers, createRaft, partsWithAllSessions).start(),
});
