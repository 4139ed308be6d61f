import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import type { KvData } from '../../../../solutions/lab4-kv/sessions.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server expires a session after two seconds on its local clock.',
  killers: ['4c-forgets-alike'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends KvServer {
  readonly usedAt = new Map<string, number>();

  override apply(index: Index, command: Plain): Plain {
    const { sessions, data } = this.state as KvData;
    const now = this.env.now();
    const isFresh = ({ clientId }: { clientId: string }): boolean =>
      now - (this.usedAt.get(clientId) ?? now) < 2000;
    this.state = { data, sessions: sessions.filter(isFresh) };
    const result = super.apply(index, command);
    const last = (this.state as KvData).sessions.at(-1);
    if (last) this.usedAt.set(last.clientId, now);
    return result;
  }
}

export const start = startWithServer(Mutant);
