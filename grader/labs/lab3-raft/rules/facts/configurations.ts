/** Finds the cluster configuration in a log and computes its majorities (step E4). */
import type { NodeId, Plain } from '#harness';
import { isFields } from '../../../../kit/values.ts';
import type { Command, Configuration, Index } from '../../../../../labs/lab3-raft/types.ts';
import type { LogView, ServerDisk } from './server-disk.ts';
import type { ServerState } from './server-state.ts';

/** A configuration and its log index. The initial configuration has index 0. */
export type PlacedConfiguration = Configuration & { readonly index: Index };

export function isConfiguration(command: Command): command is Configuration {
  if (!isFields(command)) return false;
  const servers: Plain | undefined = command['servers'];
  return Array.isArray(servers) && servers.every((one) => typeof one === 'string');
}

/** Returns the members of the newest saved configuration, or `first` if there is none. */
export const findNewestServers = (
  { view, snapshot }: ServerDisk,
  first: readonly NodeId[],
): readonly NodeId[] =>
  view.entries.map(({ command }) => command).findLast(isConfiguration)?.servers ??
  snapshot?.servers ??
  first;

/**
 * Whether a server is a member, or has been removed but can't know yet that its removal is
 * committed. `first` is undefined if membership can't change.
 */
export function mustStartElections(
  { id, disk, view, lastApplied, knowledge }: ServerState,
  first: readonly NodeId[] | undefined,
): boolean {
  if (!first || findNewestServers(disk, first).includes(id)) return true;

  const commands = view.entries.map(({ command }) => command);
  const offset = commands.findLastIndex(isConfiguration);
  const committed = Math.max(lastApplied, knowledge.highestClaim.commit);
  if (offset < 0 || view.base.index + offset + 1 <= committed) return false;

  const previous = commands.slice(0, offset).findLast(isConfiguration) ?? disk.snapshot;
  return (previous?.servers ?? first).includes(id);
}

/** Counts the servers that appear in exactly one of the two lists. */
export function countDifferences(one: readonly NodeId[], other: readonly NodeId[]): number {
  const [a, b] = [new Set(one), new Set(other)];
  return [...a].filter((id) => !b.has(id)).length + [...b].filter((id) => !a.has(id)).length;
}

export const majoritySize = ({ servers }: Configuration): number =>
  Math.floor(servers.length / 2) + 1;

/** Returns the highest index reached by a majority of the configuration's members. */
export function majorityIndex(configuration: Configuration, of: (id: NodeId) => Index): Index {
  const indexes = configuration.servers.map(of).toSorted((a, b) => b - a);
  return indexes[majoritySize(configuration) - 1] ?? 0;
}

/** Formats a configuration, for example as 'n1, n2, n3 (entry 6)'. */
export const describeConfiguration = ({ servers, index }: PlacedConfiguration): string =>
  `${servers.join(', ')} (${index === 0 ? 'the first configuration' : `entry ${index}`})`;

/**
 * Returns a hint (with a leading space) if the configuration may have come from a leader's
 * snapshot.
 */
export function describeInstalled(
  server: NodeId,
  installed: ReadonlySet<Index>,
  { index }: PlacedConfiguration,
): string {
  const covering = [...installed].find((one) => index > 0 && one >= index);
  if (covering === undefined) return '';
  return (
    ` ${server} received a snapshot up to entry ${covering}, which includes that configuration. ` +
    'What does your InstallSnapshot handler do with `servers`?'
  );
}

/**
 * The configurations applied during a run. These include every configuration that a snapshot
 * covers, since snapshots contain only applied entries.
 */
export class AppliedConfigurations {
  readonly #applied: PlacedConfiguration[] = [];

  record(index: Index, { servers }: Configuration): void {
    if (!this.#applied.some((one) => one.index === index)) this.#applied.push({ servers, index });
  }

  /** Returns the configuration in effect at `index`, which some server must have applied. */
  validAt(first: readonly NodeId[], index: Index): PlacedConfiguration {
    const applied = this.#applied.filter((one) => one.index <= index);
    return applied.toSorted((a, b) => b.index - a.index)[0] ?? { servers: first, index: 0 };
  }

  /** Returns the log's newest configuration up to `upTo`. `first` is the initial membership. */
  newestConfigurationInLog(
    first: readonly NodeId[],
    view: LogView,
    upTo: Index = view.lastIndex,
  ): PlacedConfiguration {
    for (let index = Math.min(upTo, view.lastIndex); index > view.base.index; index--) {
      const command = view.entryAt(index)?.command ?? null;
      if (isConfiguration(command)) return { servers: command.servers, index };
    }
    return this.validAt(first, Math.min(upTo, view.base.index));
  }
}
