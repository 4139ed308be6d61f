import { defineMutant } from '#kit/mutant';
import type { Plain } from '#harness';
import type { Key, Value } from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: '`peek` reads the latest snapshot instead of the current state.',
  killers: ['4a-first-writes'],
  rule: 'peek-is-current',
});

class Mutant extends KvServer {
  declare saved: Plain | undefined;

  override snapshot(): Plain {
    return (this.saved = this.state);
  }

  override restore(data: Plain): void {
    super.restore((this.saved = data));
  }

  override peek(key: Key): Value {
    return this.kv.read(this.saved ?? this.kv.empty, key);
  }
}

export const start = startWithServer(Mutant);
