import {
  affectedNodes,
  type DatagramFilter,
  type Fault,
  type FaultKind,
  type NodeId,
} from '#harness';
import type { Story } from '../../../kit/story.ts';
import type { UsedNames } from '../../protocol/messages.ts';

const listEnds = ({ from = [], to = [] }: DatagramFilter = {}): NodeId[] => [from, to].flat();

function listNodes(fault: FaultKind | Fault): NodeId[] {
  const trigger = 'when' in fault ? fault.when : undefined;
  return [
    ...affectedNodes(fault),
    ...('node' in fault ? [fault.node] : []),
    ...('match' in fault ? listEnds(fault.match) : []),
    ...listEnds(trigger?.match),
    ...(trigger?.node === undefined ? [] : [trigger.node]),
  ];
}

type Arguments<Method> = Method extends (...args: infer Args) => unknown ? Args : never;

/** Passes a method's arguments to `note` before each call, if `target` has that method. */
export function spyOn<Target, Name extends keyof Target>(
  target: Target,
  name: Name,
  note: (...args: Arguments<Target[Name]>) => void,
): void {
  const method = target[name];
  if (typeof method !== 'function') return;
  const spy = (...args: Arguments<Target[Name]>): unknown => {
    note(...args);
    return method.apply(target, args);
  };
  target[name] = spy as Target[Name];
}

/** The methods that only some labs' stories have. */
type AnyStory = Story &
  Partial<Record<'crash' | 'restart' | 'puppet', (...nodes: NodeId[]) => unknown>>;

/** Records which nodes a scenario's faults name, and which nodes and methods its runs have. */
export class NameRecorder {
  readonly #faulted = new Set<NodeId>();
  readonly #nodes = new Set<NodeId>();
  readonly #methods = new Set<string>();

  watch(story: AnyStory): void {
    const { world } = story;
    this.#watchNodes(story);
    spyOn(world, 'invoke', (_node, method) => this.#methods.add(method));

    spyOn(world, 'beginFault', (fault) => this.#addFaulted(listNodes(fault)));
    spyOn(world, 'schedulePlan', (plan) => this.#addFaulted(plan.flatMap(listNodes)));
    spyOn(world, 'intervene', (_kind, match) => this.#addFaulted(listEnds(match)));
    spyOn(story.nemesis, 'crashAtEndOfSave', (node) => this.#addFaulted([node]));
    // In Labs 3 to 5, these two skip an unknown node without telling the simulator.
    for (const name of ['crash', 'restart'] as const)
      spyOn(story, name, (...nodes) => this.#addFaulted(nodes));
  }

  /** A puppet (scripted peer) counts too, though it isn't one of the simulator's nodes. */
  #watchNodes(story: AnyStory): void {
    const { world } = story;
    for (const node of world.nodes.keys()) this.#nodes.add(node);
    spyOn(world, 'addNode', (node) => this.#nodes.add(node));
    spyOn(story, 'puppet', (node) => this.#nodes.add(node));
    spyOn(world, 'forge', (from) => this.#nodes.add(from));
    world.observe((event) => void (event.type === 'send' && this.#nodes.add(event.to)));
  }

  #addFaulted(nodes: readonly unknown[]): void {
    for (const node of nodes) if (typeof node === 'string') this.#faulted.add(node);
  }

  get names(): UsedNames {
    const list = (names: ReadonlySet<string>): string[] => [...names].map(String);
    return { faulted: list(this.#faulted), nodes: list(this.#nodes), methods: list(this.#methods) };
  }
}
