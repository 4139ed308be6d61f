import type { BootRealNode, Plain } from '#harness';
import type { Key } from '../../../../labs/lab4-kv/types.ts';
import { configKey } from '../../../../labs/lab5-sharding/types.ts';
import type { NodeProgram } from '../../../kit/lab-kit.ts';
import { createShardBoot, type NodeRole } from '../story/boot.ts';
import { parseConfig } from '../story/map-tracker.ts';

/** What a directory server knows about the shard map. */
export type MapReport = {
  /** Its newest configuration as JSON, or null if the caller already has that one. */
  readonly text: string | null;
  /** Whether it has applied everything that was committed before it started. */
  readonly hasCaughtUp: boolean;
};

/** The combined fields of the `proposed` and `apply` probes. */
type LogProbe = { readonly where?: { readonly index: number } | null; readonly index?: number };

/**
 * Returns a boot function that gives directory servers a `readMap` method. Calling `peek` would not
 * do, because the rules compare the results of all servers that have applied the same index.
 */
export function createAdminBoot(program: NodeProgram, role: Plain): BootRealNode {
  const boot = createShardBoot(program, role);
  if ((role as NodeRole).role !== 'directory') return boot;
  return (env, life) => {
    let firstProposed = Infinity;
    let applied = 0;
    const probe = (name: string, data: unknown): void => {
      life.probe(name, data);
      const { where, index = 0 } = data as LogProbe;
      if (name === 'proposed' && where) firstProposed = Math.min(firstProposed, where.index);
      if (name === 'apply') applied = index;
    };
    const server = boot(env, { ...life, probe });
    const peek = server['peek'] as (key: Key) => string | null;
    const readMap = (known: number): MapReport => {
      let newest = known;
      while (parseConfig(peek(configKey(newest + 1)))?.num === newest + 1) newest++;
      const text = newest > known ? peek(configKey(newest)) : null;
      // A leader proposes its first entry after all the entries that were ever committed.
      return { text, hasCaughtUp: applied >= firstProposed };
    };
    return { ...server, readMap };
  };
}
