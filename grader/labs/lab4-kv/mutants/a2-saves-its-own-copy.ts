import { defineMutant } from '#kit/mutant';
import type { Plain } from '#harness';
import type { Index } from '#lab3';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves its copy of the store to disk, outside of Raft.',
  killers: ['4a-swarm'],
  rule: 'wire-format',
});

class Mutant extends KvServer {
  override apply(index: Index, command: Plain): Plain {
    const result = super.apply(index, command);
    this.env.disk.save({ store: this.state } as object);
    return result;
  }
}

export const start = startWithServer(Mutant);
