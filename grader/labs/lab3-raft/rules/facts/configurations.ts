/** E4: which configuration stands in a log, and what is a majority of it. */
import type { NodeId, Plain } from '#harness';
import { isFields } from '../../../../kit/values.ts';
import type { Command, Configuration, Index } from '../../../../../labs/lab3-raft/types.ts';
import type { LogView, ServerDisk } from './server-disk.ts';

/** A configuration, and where it stands; the first one stands at 0. */
export type PlacedConfiguration = Configuration & { readonly index: Index };

export function isConfiguration(command: Command): command is Configuration {
  if (!isFields(command)) return false;
  const servers: Plain | undefined = command['servers'];
  return Array.isArray(servers) && servers.every((one) => typeof one === 'string');
}

/** The servers of the newest configuration on a disk; `first` if it has none. */
export const findNewestServers = (
  { view, snapshot }: ServerDisk,
  first: readonly NodeId[],
): readonly NodeId[] =>
  view.entries.map(({ command }) => command).findLast(isConfiguration)?.servers ??
  snapshot?.servers ??
  first;

/** How many servers are in one of two sets, and not in the other. */
export function countDifferences(one: readonly NodeId[], other: readonly NodeId[]): number {
  const [a, b] = [new Set(one), new Set(other)];
  return [...a].filter((id) => !b.has(id)).length + [...b].filter((id) => !a.has(id)).length;
}

export const majoritySize = ({ servers }: Configuration): number =>
  Math.floor(servers.length / 2) + 1;

/** The index that a majority has reached, of the servers of a configuration alone. */
export function majorityIndex(configuration: Configuration, of: (id: NodeId) => Index): Index {
  const indexes = configuration.servers.map(of).toSorted((a, b) => b - a);
  return indexes[majoritySize(configuration) - 1] ?? 0;
}

/** 'n1, n2, n3 (entry 6)'. */
export const describeConfiguration = ({ servers, index }: PlacedConfiguration): string =>
  `${servers.join(', ')} (${index === 0 ? 'the first configuration' : `entry ${index}`})`;

/** If a leader's snapshot may have brought this configuration to a server. Begins with a space. */
export function describeInstalled(
  installed: ReadonlySet<Index>,
  { index }: PlacedConfiguration,
): string {
  const covering = [...installed].find((one) => index > 0 && one >= index);
  if (covering === undefined) return '';
  return (
    ` It received a snapshot up to entry ${covering}, which includes that configuration. ` +
    'What does your InstallSnapshot handler do with `servers`?'
  );
}

/** The configurations of a run. What is covered by a snapshot has been applied somewhere. */
export class AppliedConfigurations {
  readonly #applied: PlacedConfiguration[] = [];

  record(index: Index, { servers }: Configuration): void {
    if (!this.#applied.some((one) => one.index === index)) this.#applied.push({ servers, index });
  }

  /** The one that was valid at an index that has been applied. */
  validAt(first: readonly NodeId[], index: Index): PlacedConfiguration {
    const applied = this.#applied.filter((one) => one.index <= index);
    return applied.toSorted((a, b) => b.index - a.index)[0] ?? { servers: first, index: 0 };
  }

  /** The newest up to an index in a log that began with the first one. */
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
