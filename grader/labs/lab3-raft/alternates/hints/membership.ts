/** E4. Pure functions about configurations. */
import type { NodeId } from '#harness';
import { entryAt, type Log } from './log.ts';
import type { Command, Configuration, Index } from '../../../../../labs/lab3-raft/types.ts';

export type IndexedConfiguration = Configuration & { index: Index };

function isConfiguration(command: Command): command is Configuration {
  return typeof command === 'object' && command !== null && 'servers' in command;
}

/** The newest configuration at or before `upTo`. `base` applies if the log has none. */
export function newestConfiguration(
  log: Log,
  base: readonly NodeId[],
  upTo: Index,
): IndexedConfiguration {
  for (let index = upTo; index > log.lastIncludedIndex; index -= 1) {
    const command = entryAt(log, index)?.command ?? null;
    if (isConfiguration(command)) return { servers: command.servers, index };
  }
  return { servers: base, index: log.lastIncludedIndex };
}

export function differsByOne(before: readonly NodeId[], after: readonly NodeId[]): boolean {
  const added = after.filter((server) => !before.includes(server));
  const removed = before.filter((server) => !after.includes(server));
  return added.length + removed.length === 1;
}
