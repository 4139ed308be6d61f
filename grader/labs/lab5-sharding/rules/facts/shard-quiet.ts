import type { Millis, NodeId, TraceEvent } from '#harness';
import { QuietPeriodTracker } from '../../../../kit/quiet-period.ts';
import type { RunFacts } from './run-facts.ts';

/**
 * Since when nothing has disturbed a sharded store: a majority of the directory and of each group
 * that is needed is up, and if a controller is not, another one has been asked to do something
 * since.
 */
export class ShardQuiet extends QuietPeriodTracker {
  readonly #facts: RunFacts;
  readonly #needsMap: boolean;
  /** When a controller last stopped, and when it last had a reason to look at the map. */
  readonly #stopped = new Map<NodeId, Millis>();
  readonly #asked = new Map<NodeId, Millis>();

  /** Without a map no call can succeed, but the change that writes the first one must. */
  constructor(facts: RunFacts, { needsMap = true } = {}) {
    super(() => this.#isComplete() && this.#hasMajorities() && this.#areMovesFinished());
    this.#facts = facts;
    this.#needsMap = needsMap;
  }

  override observe(event: TraceEvent): void {
    // A controller may stand still, if another can do its work.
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

  /** Whether all groups of the map are there; of a run that was shortened, some may be missing. */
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

  /** Whether nobody is needed to finish what a controller began that has stopped. */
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
