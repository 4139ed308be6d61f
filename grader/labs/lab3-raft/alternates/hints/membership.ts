/** E4. Pure functions about configurations. */
import type { NodeId } from '#harness';
import { entryAt, type Log } from './log.ts';
import type { Command, Configuration, Index } from '../../../../../labs/lab3-raft/types.ts';

/** A configuration, with the index of the entry or the snapshot that holds it. */
export type IndexedConfiguration = Configuration & { index: Index };

function isConfiguration(command: Command | undefined): command is Configuration {
  return typeof command === 'object' && command !== null && 'servers' in command;
}

/** The newest configuration at or before `upTo`. `base` applies if the log has none. */
export function newestConfiguration(
  log: Log,
  base: readonly NodeId[],
  upTo: Index,
): IndexedConfiguration {
  for (let index = upTo; index > log.lastIncludedIndex; index -= 1) {
    const command = entryAt(log, index)?.command;
    if (isConfiguration(command)) return { servers: command.servers, index };
  }
  return { servers: base, index: log.lastIncludedIndex };
}

/** Whether a change adds or removes exactly one server. */
export function differsByOne(before: readonly NodeId[], after: readonly NodeId[]): boolean {
  const added = after.filter((server) => !before.includes(server));
  const removed = before.filter((server) => !after.includes(server));
  return added.length + removed.length === 1;
}
