/** Asks a running server for its data, for the figures of the notes. */
import { shorten, type Plain, type TraceEvent } from '#harness';
import type { Key, Value } from '../../../labs/lab4-kv/types.ts';
import type { CallNode, Chip, Inspector } from '../../viewer/lab-view.ts';
import { formatValue } from './story/labels.ts';

/** Collects the keys in calls and messages, since a server can't list its own. */
export class KnownKeys {
  readonly #keys = new Set<Key>();

  observe(event: TraceEvent): void {
    if (event.type === 'invoke') this.#add(event.args);
    if (event.type === 'send') this.#add(event.message);
  }

  #add(data: Plain): void {
    if (typeof data !== 'object' || data === null) return;
    for (const [name, field] of Object.entries(data) as [string, Plain][])
      if (name === 'key' && typeof field === 'string') this.#keys.add(field);
      else this.#add(field);
  }

  /** Lists the keys for which a server's `peek` returns a value. */
  peekAll(call: CallNode): { readonly key: Key; readonly chip: Chip }[] {
    return [...this.#keys].toSorted().flatMap((key) => {
      const value = (call('peek', key) ?? null) as Value;
      return value === null
        ? []
        : { key, chip: { text: `${shorten(key)} = ${formatValue(value)}` } };
    });
  }
}

export function createInspector(): Inspector {
  const keys = new KnownKeys();
  return {
    observe: (event) => keys.observe(event),
    inspect(_, call) {
      if (call('peek', '') === undefined) return {};
      return { lines: [{ name: 'data', chips: keys.peekAll(call).map(({ chip }) => chip) }] };
    },
  };
}
