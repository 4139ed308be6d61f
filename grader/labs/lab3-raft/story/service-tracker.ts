import type { NodeId, TraceEvent, World } from '#harness';
import type { Command, Index } from '../../../../labs/lab3-raft/types.ts';
import { isConfiguration } from '../rules/facts/configurations.ts';

/** A service's last applied index, and the index of each command it applied. Reset on restart. */
type ServiceProgress = { applied: Index; readonly indexes: Map<string, Index> };

const createProgress = (): ServiceProgress => ({ applied: 0, indexes: new Map() });

/** Tracks what each server's state machine has applied. Only string commands can be looked up. */
export class ServiceTracker {
  readonly #world: World;
  readonly #services = new Map<NodeId, ServiceProgress>();
  /** The index at which each command was first applied, to tell whether a snapshot includes it. */
  readonly #indexes = new Map<string, Index>();
  #changed: { index: Index; servers?: readonly NodeId[] } = { index: 0 };
  /** Whether membership changes are enabled. If not, no command is treated as a configuration. */
  #hasMembership = false;

  constructor(world: World) {
    this.#world = world;
    world.observe((event) => this.#observe(event));
  }

  #observe(event: TraceEvent): void {
    if (event.type === 'start') this.#services.set(event.node, createProgress());
    if (event.type !== 'probe') return;
    if (event.name === 'members') this.#hasMembership = true;
    const service = this.#services.get(event.node);
    if (!service) return;
    if (event.name === 'restore') {
      const { lastIncludedIndex } = event.data as { lastIncludedIndex: Index };
      service.applied = lastIncludedIndex;
      service.indexes.clear();
    }
    if (event.name !== 'apply') return;
    const { index, command } = event.data as { index: Index; command: Command };
    service.applied = index;
    if (this.#hasMembership && isConfiguration(command) && index > this.#changed.index)
      this.#changed = { index, servers: command.servers };
    if (typeof command !== 'string') return;
    service.indexes.set(command, index);
    if (!this.#indexes.has(command)) this.#indexes.set(command, index);
  }

  /** The newest configuration that any server has applied. */
  get configuration(): readonly NodeId[] | undefined {
    return this.#changed.servers;
  }

  /** The last index that a server has applied since it started, or 0 if it is down. */
  lastApplied(node: NodeId): Index {
    const up = this.#world.nodes.get(node)?.life !== undefined;
    return up ? (this.#services.get(node)?.applied ?? 0) : 0;
  }

  /** Whether a server has applied a command or index, either directly or through a snapshot. */
  hasApplied(node: NodeId, what: string | Index): boolean {
    if (typeof what === 'number') return this.lastApplied(node) >= what;
    if (this.lastApplied(node) === 0) return false;
    if (this.#services.get(node)?.indexes.has(what)) return true;
    const index = this.#indexes.get(what);
    return index !== undefined && this.lastApplied(node) >= index;
  }
}
