/** Before step B3: clerks number their calls, but servers ignore the numbers. */
import { startWith, type Parts } from '../../../../labs/lab4-kv/node.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { createKv } from '../../../../solutions/lab4-kv/sessions.ts';
import { partsWithWholeLog } from './c1-whole-log.ts';
import { KeepsAllSessions } from './c3-keeps-all-sessions.ts';

class ExecutesCopies extends KeepsAllSessions {
  override isDuplicate(): boolean {
    return false;
  }
  override isOutdated(): boolean {
    return false;
  }
}

const kv = createKv(new ExecutesCopies());

export const partsWithCopies: Parts = {
  ...partsWithWholeLog,
  kv,
  createServer: createServerOf({ ...partsWithWholeLog, kv }),
};

export const start = startWith(partsWithCopies);
