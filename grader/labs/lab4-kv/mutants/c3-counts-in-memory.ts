import type { Plain } from '#harness';
import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import type { RegisterClientReply } from '../../../../labs/lab4-kv/types.ts';
import { KvServer, type KvCommand } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server assigns client IDs from an in-memory counter, which restarts at 1 after a crash.',
  killers: ['4c-one-name-each'],
  rule: 'one-name-per-clerk',
});

type Named = { readonly clientId?: string };

class Mutant extends KvServer {
  count = 0;

  protected override async onRegisterClient(): Promise<RegisterClientReply> {
    const clientId = `${this.env.id}-${++this.count}`;
    const command: KvCommand & Named = { register: true, clientId };
    return this.submit<RegisterClientReply>(command);
  }

  override apply(index: Index, command: Plain): Plain {
    const { clientId } = command as Named;
    if (clientId === undefined) return super.apply(index, command);
    this.state = this.kv.openSession(this.state, clientId);
    return { status: 'ok', clientId };
  }
}

export const start = startWithServer(Mutant);
