import type { Millis, NodeId, TraceEvent } from '#harness';
import { QuietPeriodTracker } from '../../../../kit/quiet-period.ts';
import type { RunFacts } from './run-facts.ts';

/**
 * Tracks how long a sharded store has been calm. The directory and every group that is still
 * needed must have a majority up. A controller may be down, as long as another one has since
 * started or received a change.
 */
export class ShardQuiet extends QuietPeriodTracker {
  readonly #facts: RunFacts;
  readonly #needsMap: boolean;
  /** When each node last crashed or paused, and when it last started or received a change. */
  readonly #stopped = new Map<NodeId, Millis>();
  readonly #asked = new Map<NodeId, Millis>();

  /**
   * With `needsMap`, the calm period starts only once a shard map exists. Client calls need a
   * map to succeed, but configuration changes don't.
   */
  constructor(facts: RunFacts, { needsMap = true } = {}) {
    super(() => this.#isComplete() && this.#hasMajorities() && this.#areMovesFinished());
    this.#facts = facts;
    this.#needsMap = needsMap;
  }

  override observe(event: TraceEvent): void {
    // A paused controller doesn't prevent progress if another one can take over.
    if (event.type === 'fault' && event.kind === 'pause') return;
    super.observe(event);
    const { type, at } = event;
    if (type === 'crash' || type === 'pause') this.#stopped.set(event.node, at);
    if (type === 'start') this.#asked.set(event.node, at);
    if (type !== 'invoke' || event.method !== 'change') return;
    this.#asked.set(event.node, at);
    this.disturb(at);
  }

  #isAwake(node: NodeId): boolean {
    return !this.minority.has(node) && (this.#facts.world.nodes.get(node)?.isAwake ?? false);
  }

  /** Whether all servers in the map exist. A shrunk run may omit some. */
  #isComplete(): boolean {
    const { map, world, roles } = this.#facts;
    const { num, groups } = map.newest;
    if (num === 0)
      return !this.#needsMap && [...roles.values()].some(({ role }) => role === 'directory');
    return Object.values(groups).every((ids) => ids.every((id) => world.nodes.has(id)));
  }

  #hasMajorities(): boolean {
    return [...this.#facts.roles.values()].every((role) => {
      if (!('servers' in role)) return true;
      if (role.role === 'server' && this.#facts.map.hasLeft(role.group)) return true;
      const { servers } = role;
      return servers.filter((id) => this.#isAwake(id)).length * 2 > servers.length;
    });
  }

  /**
   * Whether some running controller is required to complete any unfinished migrations. This is the
   * case if it started, or received a change, after the last of the stopped controllers went down.
   */
  #areMovesFinished(): boolean {
    const controllers = [...this.#facts.roles].flatMap(([id, { role }]) =>
      role === 'controller' ? [id] : [],
    );
    const awake = controllers.filter((id) => this.#isAwake(id));
    const lastAsked = Math.max(...awake.map((id) => this.#asked.get(id) ?? 0));
    return controllers.every(
      (id) => awake.includes(id) || lastAsked > (this.#stopped.get(id) ?? Infinity),
    );
  }
}
